/** The CSS custom properties that the stage reads from the page, so that its colours are defined in one place. */
const names = [
  'ground',
  'stage',
  'raised',
  'line',
  'edge',
  'ink',
  'ink-2',
  'ink-3',
  'accent',
  'accent-ink',
  'on-accent',
  'beat',
  'ask',
  'answer',
  'order',
  'client',
  'on-packet',
  'on-ask',
  'packet-edge',
  'ask-line',
  'fault',
  'on-fault',
  'fog',
  'fog-dot',
  'void',
  'font',
  'mono',
] as const
export type Palette = Record<(typeof names)[number], string>

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element)
  return Object.fromEntries(names.map(name => [name, style.getPropertyValue(`--${name}`).trim()])) as Palette
}

/** Converts `#rrggbb` to the number that Phaser's Graphics expects. */
export function colourNumber(colour: string): number {
  return Number.parseInt(colour.slice(1), 16)
}
