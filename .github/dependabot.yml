version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /node/src/test/kafka, /node/src/test/openapi]
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]
    ignore:
      # The guards in the cluster module are written for one release.
      - dependency-name: io.microraft:microraft
      # Later versions need Maven 3.9.
      - dependency-name: io.github.ascopes:protobuf-maven-plugin
      - dependency-name: org.codehaus.mojo:license-maven-plugin

  - package-ecosystem: npm
    directory: /node/src/test/browser
    schedule: {interval: monthly}
    groups:
      browser-tests:
        patterns: ['*']

  - package-ecosystem: docker
    directory: /docker
    schedule: {interval: weekly}

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions:
        patterns: ['*']
