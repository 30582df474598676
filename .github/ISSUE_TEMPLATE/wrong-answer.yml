name: Wrong answer
description: A verdict, number, cause or remedy is wrong or misleading.
title: "Wrong answer: "
body:
  - type: markdown
    attributes:
      value: >-
        Runs are deterministic, so your files, the command and the version let us repeat the result.
        First read any `Assumed` lines of the output, which name the defaults that acted.
        This report is public: remove confidential names and data. For a vulnerability, follow `SECURITY.md` instead.
  - type: dropdown
    id: kind
    attributes:
      label: What is wrong?
      options:
        - It passed, but should fail
        - It failed, but should pass
        - A number, size or limit
        - A cause, bottleneck or remedy
        - The same seed gave different results
        - Something else
    validations:
      required: true
  - type: textarea
    id: scenario
    attributes:
      label: Scenario or history
      description: The smallest complete file that shows the problem. For a hunt that failed, paste the minimal scenario that it wrote.
      render: yaml
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: Command and output
      description: Include all options, and the line with the seed and the digest.
      render: console
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: The right answer, and how you know it
      description: For example, a formula, a paper, a product's documentation, or a measurement with the product's version and settings.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `npx foretell --version` and `node --version`, and your operating system or browser.
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: Other files
      description: Attach any models, programs and data files that the scenario names, as a zip file.
