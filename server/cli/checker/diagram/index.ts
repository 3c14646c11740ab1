import { formatClock } from '#shared/i18n/format.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Json } from '#shared/util/json.ts'
import type { History } from '#shared/consistency/history.ts'
import { formatJson } from '#shared/consistency/json.ts'
import { sameJson } from '#shared/util/json.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import { drawArrows, drawCircledLetter } from './arrows.ts'
import { LABEL_PADDING, computeLayout, NUMBER_WIDTH } from './layout.ts'
import type { OperationBar, DiagramLayout } from './layout.ts'
import { COLOURS as colour, SANS_FONT_FAMILY, MONO_FONT_FAMILY } from './theme.ts'
import { escapeXml, estimateTextWidth, formatCoordinate, truncateToWidth, wrapText } from './text.ts'

/** The captions of a diagram. */
export interface DiagramCaptions {
  /** The heading, e.g. `Linearizability: violated`. */
  title: string
  /** Where the history came from, shown at the top right. */
  source: string
}

const WIDTH = 1200
const MARGIN = 32
const PLOT_FROM = 150
const PLOT_TO = 1096
const SENTENCE_SIZE = 20
const SENTENCE_LINES_MAX = 6
/** The height of a bar with one line of text, and with a second line for the key. */
const BAR_HEIGHT = 32
const BAR_HEIGHT_KEYED = 46
/** The vertical gap between bars, without and with arrows, and the additional gap between clients. */
const LANE_GAP = 10
const LANE_GAP_ARROWS = 36
const ROW_GAP = 10
const STATES_MAX = 6
const TEETH = 6
/** A longer list of edge explanations is set in two columns, provided that they are short enough. */
const REASONS_IN_ONE_COLUMN = 3

/**
 * Draws a witness as a self-contained SVG, 1200 units wide, with a light background and all text escaped. Each client
 * is a row, and each operation a bar from invocation to response. Witness operations are numbered and outlined,
 * concurrent operations are grey, and the edges of a cycle are arrows. At most 30 witness operations and 12 others are
 * drawn, and the others add rows only up to a total of 9. The legend says how many were omitted.
 */
export function drawWitness(witness: Witness, history: History, captions: DiagramCaptions): string {
  const model = models[history.model.type]?.create(history.model.init)
  assert(model !== undefined, `a parsed history has an unknown model: ${history.model.type}`)
  const layout = computeLayout(witness, history, model, PLOT_FROM, PLOT_TO)
  const parts: string[] = []
  const text = (x: number, y: number, size: number, fill: string, value: string, more = ''): void => {
    parts.push(
      `<text x="${formatCoordinate(x)}" y="${formatCoordinate(y)}" font-size="${size}" fill="${fill}"${more}>${escapeXml(value)}</text>`,
    )
  }

  let y = MARGIN + 14
  text(MARGIN, y, 15, colour.fault, truncateToWidth(captions.title, 640, 15), ' font-weight="700"')
  text(WIDTH - MARGIN, y, 13, colour.quiet, truncateToWidth(captions.source, 460, 13), ' text-anchor="end"')
  y += 14
  for (const line of wrapText(witness.sentence, WIDTH - 2 * MARGIN, SENTENCE_SIZE, SENTENCE_LINES_MAX))
    text(MARGIN, (y += 27), SENTENCE_SIZE, colour.ink, line, ' font-weight="600"')
  for (const line of wrapText(stateCaption(witness, history), WIDTH - 2 * MARGIN, 14, 2))
    text(MARGIN, (y += 24), 14, colour.soft, line)
  y += 28

  const top = y
  const barHeight = layout.bars.some(({ key }) => key !== null) ? BAR_HEIGHT_KEYED : BAR_HEIGHT
  const laneHeight = barHeight + (witness.edges.length === 0 ? LANE_GAP : LANE_GAP_ARROWS)
  const heights = layout.rows.map(row => row.lanes * laneHeight + ROW_GAP)
  const bottom = top + heights.reduce((sum, height) => sum + height, 0)
  parts.push(...drawGuides(layout, top, bottom))
  const centreYs = new Map<OperationBar, number>()
  const barElements: string[] = []
  layout.rows.forEach((row, n) => {
    const height = heights[n] ?? 0
    parts.push(
      `<line x1="${MARGIN}" x2="${WIDTH - MARGIN}" y1="${formatCoordinate(y + height)}" y2="${formatCoordinate(y + height)}" stroke="${colour.line}"/>`,
    )
    text(
      MARGIN,
      y + ROW_GAP / 2 + laneHeight / 2 + 5,
      15,
      colour.ink,
      truncateToWidth(clientName(row.client), PLOT_FROM - MARGIN - 10, 15),
      ' font-weight="600"',
    )
    for (const bar of row.bars) {
      const middle = y + ROW_GAP / 2 + bar.lane * laneHeight + laneHeight / 2
      centreYs.set(bar, middle)
      barElements.push(barMarkup(bar, middle, barHeight, layout.spacing))
    }
    y += height
  })
  const { lines, labels, reasons } = drawArrows(
    witness,
    layout,
    centreYs,
    barHeight / 2,
    PLOT_FROM - 10,
    WIDTH - MARGIN,
  )
  parts.push(...lines, ...barElements, ...labels, ...drawAxis(layout, bottom))
  y = bottom + 52
  const half = (WIDTH - 2 * MARGIN) / 2
  const columns =
    reasons.length > REASONS_IN_ONE_COLUMN &&
    reasons.every(({ text: reason }) => estimateTextWidth(reason, 14) < half - 40)
      ? 2
      : 1
  const inColumn = Math.ceil(reasons.length / columns)
  reasons.forEach(({ label: glyph, text: reason }, n) => {
    const x = MARGIN + Math.floor(n / inColumn) * half
    const lineY = y + 24 * ((n % inColumn) + 1)
    parts.push(drawCircledLetter(glyph, x + 9, lineY - 5))
    text(x + 28, lineY, 14, colour.ink, truncateToWidth(reason, WIDTH - 2 * MARGIN - 28, 14))
  })
  y += 24 * inColumn
  y += 4
  for (const line of legendLines(layout)) text(MARGIN, (y += 22), 13, colour.quiet, line)
  const height = y + MARGIN

  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${formatCoordinate(height)}" width="${WIDTH}" height="${formatCoordinate(height)}" role="img" aria-labelledby="netsplit-title netsplit-words" font-family="${SANS_FONT_FAMILY}">`,
    `<title id="netsplit-title">${escapeXml(`${captions.title}. ${witness.sentence}`)}</title>`,
    `<desc id="netsplit-words">${escapeXml(describeBars(layout))}</desc>`,
    `<defs><linearGradient id="netsplit-open"><stop offset="0.6" stop-color="${colour.wash}"/><stop offset="1" stop-color="${colour.paper}"/></linearGradient>`,
    `<linearGradient id="netsplit-open-quiet"><stop offset="0.6" stop-color="${colour.raised}"/><stop offset="1" stop-color="${colour.paper}"/></linearGradient>`,
    `<marker id="netsplit-arrow" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0 10 5 0 10z" fill="${colour.order}"/></marker></defs>`,
    `<rect width="${WIDTH}" height="${formatCoordinate(height)}" fill="${colour.paper}"/>`,
    ...parts,
    '</svg>',
    '',
  ].join('\n')
}

const clientName = (client: number): string => `client ${client}`

/** Returns the caption that names the object and its possible states before the witness. */
function stateCaption({ partition, from }: Witness, { model }: History): string {
  const which = partition === null || partition === '' ? '' : `Only ${JSON.stringify(partition)} matters here. `
  if (from.length === 0) return which
  const states = from
    .slice(0, STATES_MAX)
    .map(state => formatJson(state))
    .join(' or ')
  return `${which}State ${isInitialState(from, model.init) ? 'at the start' : 'just before'}: ${states}${from.length > STATES_MAX ? ` or one of ${from.length - STATES_MAX} more` : ''}.`
}

/** Returns whether the model's initial state is the witness's only starting state. */
export const isInitialState = (from: readonly Json[], init: Json): boolean =>
  from.length === 1 && sameJson(from[0] as Json, init)

function barMarkup(bar: OperationBar, middle: number, height: number, spacing: DiagramLayout['spacing']): string {
  const { fromX, toX, number, relaxed } = bar
  const isIndeterminate = bar.ret === null
  const inWitness = number !== null
  const y = middle - height / 2
  const width = Math.max(4, toX - fromX)
  const edge = inWitness
    ? `stroke="${colour.fault}" stroke-width="2.5"${relaxed ? ' stroke-dasharray="6 4"' : ''}`
    : `stroke="${colour.line}" stroke-width="1.5"`
  const fill = inWitness
    ? isIndeterminate
      ? 'url(#netsplit-open)'
      : colour.wash
    : isIndeterminate
      ? 'url(#netsplit-open-quiet)'
      : colour.raised
  const shape = isIndeterminate
    ? // A jagged end shows that the operation has no response.
      `<path d="M${formatCoordinate(toX)} ${formatCoordinate(y)}H${formatCoordinate(fromX)}V${formatCoordinate(y + height)}H${formatCoordinate(toX)}${jaggedEdge(height)}z" fill="${fill}" ${edge} stroke-linejoin="round"/>`
    : `<rect x="${formatCoordinate(fromX)}" y="${formatCoordinate(y)}" width="${formatCoordinate(width)}" height="${height}" rx="3" fill="${fill}" ${edge}/>`
  const size = inWitness ? spacing.label : spacing.neighbour
  const labelX = fromX + (inWitness ? NUMBER_WIDTH + 5 : LABEL_PADDING / 2)
  const line = (text: string, lineY: number, fill: string, weight = ''): string =>
    `<text x="${formatCoordinate(labelX)}" y="${formatCoordinate(lineY)}" font-size="${size}" font-family="${MONO_FONT_FAMILY}" fill="${fill}"${weight}>${escapeXml(truncateToWidth(text, toX - labelX - (isIndeterminate ? 12 : 4), size, true))}</text>`
  return [
    `<g><title>${escapeXml(describeBar(bar))}</title>`,
    shape,
    ...(inWitness
      ? [
          `<circle cx="${formatCoordinate(fromX + 15)}" cy="${formatCoordinate(middle)}" r="10" fill="${colour.fault}"/>`,
          `<text x="${formatCoordinate(fromX + 15)}" y="${formatCoordinate(middle + 4.5)}" font-size="12.5" font-weight="700" fill="${colour.paper}" text-anchor="middle">${number}</text>`,
        ]
      : []),
    ...(bar.key === null ? [] : [line(bar.key, middle - 4, inWitness ? colour.soft : colour.quiet)]),
    line(
      bar.label,
      middle + (bar.key === null ? 4.5 : 13),
      inWitness ? colour.ink : colour.quiet,
      inWitness ? ' font-weight="600"' : '',
    ),
    ...(isIndeterminate
      ? [
          `<text x="${formatCoordinate(toX + 8)}" y="${formatCoordinate(middle + 4)}" font-size="13" fill="${inWitness ? colour.fault : colour.quiet}">no answer</text>`,
        ]
      : []),
    '</g>',
  ].join('')
}

/** Returns the path segments of a bar's jagged right edge, from bottom to top. */
const jaggedEdge = (height: number): string =>
  Array.from({ length: TEETH }, (_, n) => `l${n % 2 === 0 ? -7 : 7} ${formatCoordinate(-height / TEETH)}`).join('')

/** Describes an operation for tooltips and screen readers. */
function describeBar({ number, key, label, ret, relaxed, operation }: OperationBar): string {
  const end = ret === null ? 'never answered' : `to ${ret}${relaxed ? ', and could also take effect later' : ''}`
  return `${number === null ? '' : `${number}: `}${clientName(operation.client)}, ${key === null ? '' : `${key}: `}${label}, from ${operation.call} ${end}`
}

const describeBars = ({ bars }: DiagramLayout): string =>
  bars
    .filter(({ number }) => number !== null)
    .map(bar => `${describeBar(bar)}.`)
    .join(' ')

/** Draws vertical guides at the start and end of each witness operation, to show which operations overlap. */
function drawGuides({ bars }: DiagramLayout, top: number, bottom: number): string[] {
  const xs = new Set(
    bars
      .flatMap(({ number, ret, fromX, toX }) => (number === null ? [] : ret === null ? [fromX] : [fromX, toX]))
      .map(formatCoordinate),
  )
  return [...xs].map(
    x =>
      `<line x1="${x}" x2="${x}" y1="${formatCoordinate(top)}" y2="${formatCoordinate(bottom + 6)}" stroke="${colour.line}" stroke-dasharray="2 4"/>`,
  )
}

/**
 * Labels the witness's events below the bars, with times if all are known and otherwise with positions. Skips labels
 * that would overlap.
 */
function drawAxis({ bars, rows }: DiagramLayout, y: number): string[] {
  const witnessBars = bars.filter(({ number }) => number !== null)
  const moments = witnessBars
    .flatMap(({ operation, fromX, toX, ret }) => {
      const call = { x: fromX, position: operation.call, ms: operation.atMs?.[0] ?? null }
      return ret === null ? [call] : [call, { x: toX, position: ret, ms: operation.atMs?.[1] ?? null }]
    })
    .sort((a, b) => a.x - b.x)
  const timed = moments.every(({ ms }) => ms !== null)
  let nextFreeX = 0
  const labels = moments.flatMap(({ x, position, ms }) => {
    const label = timed && ms !== null ? formatClock(ms, 'mm:ss.ttt') : String(position)
    const half = label.length * 4
    if (x - half < nextFreeX) return []
    nextFreeX = x + half + 8
    return [
      `<text x="${formatCoordinate(x)}" y="${formatCoordinate(y + 22)}" font-size="12" font-family="${MONO_FONT_FAMILY}" fill="${colour.soft}" text-anchor="middle">${label}</text>`,
    ]
  })
  if (rows.length === 0) return []
  return [
    ...labels,
    `<text x="${PLOT_FROM}" y="${formatCoordinate(y + 42)}" font-size="12" fill="${colour.quiet}">${timed ? 'time, minutes and seconds' : 'position in the order of events'}; not to scale</text>`,
  ]
}

/** Returns the legend: the styles that occur in the diagram, and the number of omitted operations. */
function legendLines({ bars, witnessOmitted, neighboursOmitted }: DiagramLayout): string[] {
  const more = (count: number, what: string): string =>
    `And ${count} more ${count === 1 ? 'operation' : 'operations'} ${what}.`
  return [
    `Numbered, with a thick edge: ${bars.some(({ number }) => number === null) ? 'these alone form a violation. Grey: concurrent operations.' : 'these alone form a violation.'}`,
    ...(bars.some(({ relaxed }) => relaxed)
      ? ['Dashed edge: still a violation if this one took effect later, or never.']
      : []),
    ...(bars.some(({ ret }) => ret === null)
      ? ['Torn end: never answered, so it may take effect at any later time, or never.']
      : []),
    ...(witnessOmitted > 0 ? [more(witnessOmitted, 'in the witness')] : []),
    ...(neighboursOmitted > 0 ? [more(neighboursOmitted, 'meanwhile')] : []),
  ]
}
