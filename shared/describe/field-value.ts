import { texts } from '#text/common'

/** Formats the value of an action's integer field with its unit. Milliseconds are shown as seconds. */
export const formatFieldValue = (value: number, unit: string): string =>
  unit === 'ms' ? texts.seconds.short({ ms: value }) : unit === '' ? String(value) : `${value} ${unit}`
