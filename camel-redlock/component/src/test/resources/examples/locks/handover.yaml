- route:
    id: pick
    from:
      uri: "direct:pick"
      steps:
        - to: "redlock:parcels?lockName=parcel-${header.parcel}"
        - to: "bean:work"
        - to: "redlock:parcels?lockName=parcel-${header.parcel}&operation=handover&handoverTtl=8s"
        - to: "jms:pack"
- route:
    id: pack
    from:
      uri: "jms:pack"
      steps:
        - to: "redlock:parcels?lockName=parcel-${header.parcel}&operation=adopt"
        - to: "bean:work"
