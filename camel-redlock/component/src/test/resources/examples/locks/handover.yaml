- route:
    id: pick
    from:
      uri: "direct:pick"
      steps:
        - to: "redlock:parcels?lockName=parcel-${header.parcel}"
        - to: "bean:work"
        - to: "redlock:parcels?lockName=parcel-${header.parcel}&operation=handover"
        - to: "jms:pack"
- route:
    id: pack
    from:
      uri: "jms:pack?transacted=true&lazyCreateTransactionManager=false"
      steps:
        - to: "redlock:parcels?lockName=parcel-${header.parcel}&operation=adoptOrAcquire"
        - filter:
            simple: "${header.CamelRedlockAdopted} == true || ${bean:parcels.isUnpacked} == true"
            steps:
              - to: "bean:work"
