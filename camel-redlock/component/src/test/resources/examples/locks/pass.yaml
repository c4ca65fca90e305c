- route:
    id: begin
    from:
      uri: "direct:begin"
      steps:
        - to: "redlock:cases?lockName=case-${header.case}&scope=manual&maxHold=1h"
        - wireTap:
            uri: "direct:finish"
- route:
    id: finish
    from:
      uri: "direct:finish"
      steps:
        - to: "bean:work"
        - to: "redlock:cases?lockName=case-${header.case}&operation=release"
