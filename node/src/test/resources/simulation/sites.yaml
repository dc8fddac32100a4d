order: first-match
rules:
  - {userPrefix: site, allow: subscribe, topics: "data/#"}
