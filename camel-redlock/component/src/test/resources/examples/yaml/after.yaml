- from:
    uri: "master:inbox:file:{{inbox}}?move=done"
    steps:
      - to: "redlock:stock"
      - to: "bean:importer"
