- routeTemplate:
    id: tenant
    parameters:
      - name: partition
    from:
      uri: "master:tenant-{{partition}}:file:{{inbox}}/{{partition}}"
      steps:
        - to: "bean:work"
