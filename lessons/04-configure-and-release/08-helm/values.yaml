# Your values for the release web. The chart's defaults apply to all others.
ui:
  message: Welcome
