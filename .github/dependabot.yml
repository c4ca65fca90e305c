version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      build-plugins:
        patterns: ["*-plugin"]
    # A new line of these changes what we support: see src-docs/reference/versions.md.
    ignore:
      - dependency-name: org.apache.camel*
        update-types: [version-update:semver-major, version-update:semver-minor]
      - dependency-name: org.springframework*
        update-types: [version-update:semver-major, version-update:semver-minor]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
