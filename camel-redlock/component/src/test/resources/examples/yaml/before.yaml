- from:
    uri: "file:{{inbox}}?move=done"
    steps:
      - to: "bean:importer"
