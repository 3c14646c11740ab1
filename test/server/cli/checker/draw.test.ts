import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { drawWitness } from '#server/cli/checker/diagram/index.ts'
import { drawArrows } from '#server/cli/checker/diagram/arrows.ts'
import { computeLayout } from '#server/cli/checker/diagram/layout.ts'
import type { OperationBar } from '#server/cli/checker/diagram/layout.ts'
import { ArrowRouter } from '#server/cli/checker/diagram/routes.ts'
import type { Point } from '#server/cli/checker/diagram/routes.ts'
import { escapeXml, wrapText, estimateTextWidth } from '#server/cli/checker/diagram/text.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { WitnessEdge, Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/util/json.ts'
import { propertyRuns } from '../../../helpers/sample-sizes.ts'

const operation = (
  id: number,
  client: number,
  f: string,
  call: number,
  ret: number | null,
  value: Json,
  more: Partial<Operation> = {},
): Operation => ({
  id,
  client,
  f,
  key: null,
  arg: f === 'write' ? value : null,
  status: ret === null ? 'info' : 'ok',
  call,
  ret,
  result: f === 'read' && ret !== null ? value : undefined,
  ...more,
})
const historyOf = (operations: readonly Operation[]): History => ({
  model: { type: 'register', init: null },
  operations: [...operations].sort((a, b) => a.call - b.call),
})
const witnessOf = (operations: readonly Operation[], more: Partial<Witness> = {}): Witness => ({
  operations,
  partition: '',
  from: [null],
  edges: [],
  anomaly: 'stale-read',
  sentence: 'Client 2 read 1, but 1 is older.',
  ...more,
})
const captions = { title: 'Linearizability: violated', source: 'history.edn' }

/** Two writes, the second indeterminate, and a read of each value, the older value last. */
const witnessOps = [
  operation(0, 0, 'write', 0, 1, 1),
  operation(1, 0, 'write', 4, null, 2),
  operation(2, 1, 'read', 5, 8, 2),
  operation(3, 2, 'read', 9, 12, 1),
]
const others = [
  operation(4, 3, 'read', 2, 6, 1),
  operation(5, 3, 'read', 7, 11, 2),
  operation(6, 4, 'read', 3, 10, 7, { status: 'fail', result: undefined }),
  operation(7, 5, 'read', 20, 21, 2),
]
const history = historyOf([...witnessOps, ...others])

/** Returns the SVG's elements with their text. Throws if tags are not properly nested or an attribute is unquoted. */
function elements(svg: string): { name: string; attributes: string; text: string }[] {
  const parsed: { name: string; attributes: string; text: string }[] = []
  const open: typeof parsed = []
  let position = 0
  const tag = /<(\/?)([a-zA-Z]+)((?:\s+[a-zA-Z][a-zA-Z0-9-]*="[^"<>]*")*)\s*(\/?)>|([^<>]+)/y
  while (position < svg.length) {
    tag.lastIndex = position
    const match = tag.exec(svg)
    if (match === null) throw new Error(`no markup: ${svg.slice(position, position + 60)}`)
    position = tag.lastIndex
    const [, closes, name = '', attributes = '', empty, text] = match
    if (text !== undefined) {
      if (/&(?!(?:amp|lt|gt|quot|#39);)/.test(text)) throw new Error(`a bare ampersand: ${text}`)
      for (const item of open) item.text += text
    } else if (closes === '/') {
      if (open.pop()?.name !== name) throw new Error(`</${name}> closes another element`)
    } else {
      const element = { name, attributes, text: '' }
      parsed.push(element)
      if (empty !== '/') open.push(element)
    }
  }
  if (open.length > 0) throw new Error(`<${open[0]?.name}> is not closed`)
  return parsed
}
const unescaped = (text: string): string =>
  text
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&#39;', "'")
    .replaceAll('&amp;', '&')
const textsOf = (svg: string, name = 'text'): string[] =>
  elements(svg)
    .filter(item => item.name === name)
    .map(({ text }) => unescaped(text))

test('draws the captions and concurrent operations, and omits failed and later ones', () => {
  const svg = drawWitness(witnessOf(witnessOps), history, captions)
  const texts = textsOf(svg)
  for (const text of [
    'Linearizability: violated',
    'history.edn',
    'Client 2 read 1, but 1 is older.',
    'State at the start: null.',
    'client 0',
    'client 1',
    'client 2',
    'client 3',
    'write 1',
    'write 2',
    'no answer',
    '1',
    '2',
    '3',
    '4',
  ])
    expect(texts).toContain(text)
  // Client 4 failed, and client 5 came later.
  expect(texts.join(' ')).not.toMatch(/client [45]/)
  expect(texts.filter(text => text === 'no answer')).toHaveLength(1)
  expect(svg).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg" viewBox="0 0 1200 /)
  expect(textsOf(svg, 'title')).toContain('3: client 1, read 2, from 5 to 8')
  expect(textsOf(svg, 'desc')).toEqual([
    '1: client 0, write 1, from 0 to 1. 2: client 0, write 2, from 4 never answered. 3: client 1, read 2, from 5 to 8. 4: client 2, read 1, from 9 to 12.',
  ])
})

test('does not label a later state as the initial state', () => {
  expect(textsOf(drawWitness(witnessOf(witnessOps, { from: [null, 7] }), history, captions))).toContain(
    'State just before: null or 7.',
  )
  expect(textsOf(drawWitness(witnessOf(witnessOps, { from: [7] }), history, captions))).toContain(
    'State just before: 7.',
  )
})

test('numbers and outlines only the witness operations', () => {
  const groups = drawWitness(witnessOf(witnessOps), history, captions).split('<g>').slice(1)
  expect(groups).toHaveLength(6)
  for (const group of groups)
    expect([/stroke-width="2.5"/.test(group), /<circle/.test(group)]).toEqual(
      group.startsWith('<title>client 3') ? [false, false] : [true, true],
    )
})

test('draws a relaxed operation dashed, at its original length, with a legend entry', () => {
  const [first, , ...rest] = witnessOps
  const completed = operation(1, 0, 'write', 4, 6.5, 2)
  const svg = drawWitness(
    witnessOf([first as Operation, { ...completed, status: 'info', ret: null }, ...rest]),
    historyOf([...witnessOps.filter(({ id }) => id !== 1), completed]),
    captions,
  )
  expect(textsOf(svg, 'title').join()).toContain(
    '2: client 0, write 2, from 4 to 6.5, and could also take effect later',
  )
  expect(svg.match(/stroke-dasharray="6 4"/g)).toHaveLength(1)
  expect(textsOf(svg)).not.toContain('no answer')
  expect(textsOf(svg).join()).toContain('Dashed edge: still a violation if this one took effect later, or never.')
})

test('omits operations on other keys', () => {
  const keyed = history.operations.map(item => ({ ...item, key: item.client === 3 ? 'y' : 'x' }))
  const svg = drawWitness(
    witnessOf(
      keyed.filter(({ id }) => id < 4),
      { partition: 'x' },
    ),
    { ...history, operations: keyed },
    captions,
  )
  expect(textsOf(svg).join()).not.toContain('client 3')
  expect(textsOf(svg).join()).toContain('Only "x" matters here.')
})

test("shows each bar's key once if the witness spans several keys", () => {
  const keyed = witnessOps.map((item): Operation => ({ ...item, key: item.client === 0 ? 'x' : 'y' }))
  expect(textsOf(drawWitness(witnessOf(keyed, { partition: null }), historyOf(keyed), captions))).toEqual(
    expect.arrayContaining(['x', 'y', 'write 1', 'read 2']),
  )
  const store = keyed.map((item): Operation =>
    item.f === 'write' ? { ...item, f: 'put', arg: 'a' } : { ...item, f: 'get', result: 'a' },
  )
  expect(
    textsOf(
      drawWitness(
        witnessOf(store, { partition: null, from: [] }),
        { ...historyOf(store), model: { type: 'kv', init: '' } },
        captions,
      ),
    ),
  ).not.toContain('x')
})

test('labels the axis with times if all are known, and otherwise with positions', () => {
  const timed = witnessOps.map((item): Operation => ({
    ...item,
    atMs: [61_000 + item.call * 7, item.ret === null ? null : 61_000 + item.ret * 7],
  }))
  expect(textsOf(drawWitness(witnessOf(timed), historyOf(timed), captions))).toEqual(
    expect.arrayContaining(['01:01.000', 'time, minutes and seconds; not to scale']),
  )
  expect(textsOf(drawWitness(witnessOf(witnessOps), history, captions))).toEqual(
    expect.arrayContaining(['0', '12', 'position in the order of events; not to scale']),
  )
})

test('draws a labelled arrow and an explanation for each edge of a cycle', () => {
  const edges: WitnessEdge[] = [
    { from: 0, to: 3, why: 'it was read' },
    { from: 3, to: 0, why: '<b>old</b>' },
    { from: 0, to: 1, why: 'same client' },
  ]
  const svg = drawWitness(witnessOf(witnessOps, { edges }), history, captions)
  expect(svg.match(/marker-end/g)).toHaveLength(3)
  expect(textsOf(svg)).toEqual(
    expect.arrayContaining(['1 before 4: it was read', '4 before 1: <b>old</b>', '1 before 2: same client']),
  )
  const labels = elements(svg)
    .filter(({ name, text }) => name === 'text' && /^[abc]$/.test(text))
    .map(({ text, attributes }) => ({
      text,
      x: Number(/ x="([-\d.]+)/.exec(attributes)?.[1]),
      y: Number(/ y="([-\d.]+)/.exec(attributes)?.[1]),
    }))
  expect(labels.map(({ text }) => text)).toEqual(['a', 'b', 'c', 'a', 'b', 'c'])
  for (const a of labels)
    for (const b of labels)
      expect(a === b ? 19 : Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))).toBeGreaterThan(18)
})

test('sets many short edge explanations in two columns, and long ones in one', () => {
  const columnsOf = (why: string, count: number): number[] => {
    const edges = Array.from({ length: count }, (_, n): WitnessEdge => ({ from: n % 4, to: (n + 1) % 4, why }))
    const places = elements(drawWitness(witnessOf(witnessOps, { edges }), history, captions))
      .filter(({ name, text }) => name === 'text' && / before \d: /.test(text))
      .map(({ attributes }) => [
        Number(/ x="([-\d.]+)/.exec(attributes)?.[1]),
        Number(/ y="([-\d.]+)/.exec(attributes)?.[1]),
      ])
    expect(new Set(places.map(String)).size).toBe(count)
    return [...new Set(places.map(([x]) => x ?? 0))]
  }
  expect(columnsOf('same client', 3)).toHaveLength(1)
  expect(columnsOf('same client', 5)).toHaveLength(2)
  expect(columnsOf('it was read '.repeat(8), 5)).toHaveLength(1)
})

test('counts the omitted operations of a large witness', () => {
  const count = Array.from({ length: 100 }, (_, n) => operation(n, n % 10, 'read', 2 * n, 2 * n + 1, n))
  const neighbours = Array.from({ length: 50 }, (_, n) =>
    operation(100 + n, 20 + n, 'write', 0.001 * (n + 1), 500 + n, n),
  )
  const svg = drawWitness(witnessOf(count), historyOf([...count, ...neighbours]), captions)
  // Ten clients already exceed the row limit.
  expect(textsOf(svg)).toEqual(
    expect.arrayContaining(['And 70 more operations in the witness.', 'And 50 more operations meanwhile.']),
  )
  expect(svg.match(/<g>/g)).toHaveLength(30)
})

test('adds rows for other clients only up to the limit, but still fills existing rows', () => {
  const otherClients = Array.from({ length: 50 }, (_, n) =>
    operation(100 + n, 20 + n, 'write', 2 + 0.001 * (n + 1), 500 + n, n),
  )
  const known = Array.from({ length: 20 }, (_, n) => operation(200 + n, 2, 'read', 8.1 + n * 0.01, 8.105 + n * 0.01, 2))
  const drawn = (neighbours: readonly Operation[]): { rows: string[]; bars: number; more: string | undefined } => {
    const svg = drawWitness(witnessOf(witnessOps), historyOf([...witnessOps, ...neighbours]), captions)
    return {
      rows: textsOf(svg).filter(text => /^client \d+$/.test(text)),
      bars: svg.match(/<g>/g)?.length ?? 0,
      more: /And \d+ more operations meanwhile/.exec(svg)?.[0],
    }
  }
  expect(drawn(otherClients)).toMatchObject({ rows: { length: 9 }, bars: 10, more: 'And 44 more operations meanwhile' })
  expect(drawn(known)).toMatchObject({ rows: { length: 3 }, bars: 16, more: 'And 8 more operations meanwhile' })
})

describe('diagrams of arbitrary histories', { tags: 'slow' }, () => {
  const value = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.constantFrom('</text><script>alert(1)</script>', '" onload="x', ']]>', '&amp;', '\u0000\u202e', '\ud800'),
    fc.integer(),
    fc.constant({ a: [null] }),
  )
  const random = fc.array(
    fc.record({
      client: fc.oneof(fc.nat(5), fc.nat(1e9)),
      write: fc.boolean(),
      value,
      long: fc.nat(12),
      fate: fc.nat(9),
      witnessOps: fc.boolean(),
    }),
    { minLength: 1, maxLength: 25 },
  )
  const historyFrom = (
    specs: typeof random extends fc.Arbitrary<infer T> ? T : never,
  ): { all: Operation[]; witness: Operation[] } => {
    const all = specs.map((item, n) =>
      operation(
        n,
        item.client,
        item.write ? 'write' : 'read',
        n * 2,
        item.fate === 0 ? null : n * 2 + 1 + 2 * item.long,
        item.value as Json,
      ),
    )
    return { all, witness: all.filter((_, n) => n === 0 || specs[n]?.witnessOps === true) }
  }

  test('are well-formed, contain no injected markup, and stay within the view box', () => {
    fc.assert(
      fc.property(random, fc.string({ unit: 'binary' }), (specs, sentence) => {
        const { all, witness } = historyFrom(specs)
        const edges = witness.map((item, n): WitnessEdge => ({
          from: item.id,
          to: witness[(n + 1) % witness.length]?.id ?? 0,
          why: sentence,
        }))
        const svg = drawWitness(
          witnessOf(witness, {
            sentence,
            edges: all.length % 2 === 0 ? edges : [],
            partition: null,
            from: specs.map(item => item.value as Json),
          }),
          historyOf(all),
          { ...captions, source: sentence },
        )
        expect(
          elements(svg)
            .map(({ name }) => name)
            .filter(
              name =>
                ![
                  'svg',
                  'title',
                  'desc',
                  'defs',
                  'linearGradient',
                  'stop',
                  'marker',
                  'path',
                  'rect',
                  'line',
                  'text',
                  'circle',
                  'g',
                ].includes(name),
            ),
        ).toEqual([])
        expect(svg.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}\p{Cs}\ufffe\uffff]|NaN|undefined|Infinity/u)
        const [, height = ''] = /viewBox="0 0 1200 ([\d.]+)"/.exec(svg) ?? []
        for (const [, x, y] of svg.matchAll(/ (?:x|cx)="([-\d.]+)" (?:y|cy)="([-\d.]+)"/g)) {
          expect(Number(x)).toBeGreaterThanOrEqual(0)
          expect(Number(x)).toBeLessThanOrEqual(1168)
          expect(Number(y)).toBeLessThanOrEqual(Number(height))
        }
      }),
      propertyRuns({ test: 60, soak: 600 }),
    )
  })

  test('the markup check detects unescaped text and unclosed elements', () => {
    const svg = drawWitness(witnessOf(witnessOps, { sentence: 'a < b & c' }), history, captions)
    for (const planted of [
      svg.replace('a &lt; b', 'a < b'),
      svg.replace('&amp;', '&'),
      svg.replace('</g>', ''),
      svg.replace('"img"', 'img'),
    ]) {
      expect(planted).not.toBe(svg)
      expect(() => elements(planted)).toThrow(/no markup|ampersand|close/)
    }
  })

  test('arrows cross only the bars that they connect, and labels cover no bar', () => {
    const model = models['register']?.create(null)
    if (model === undefined) throw new Error('no register')
    const halfBar = 16
    let straightCrossings = 0
    fc.assert(
      fc.property(random, fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 8 }), (specs, joins) => {
        const { all, witness } = historyFrom(specs)
        const layout = computeLayout(witnessOf(witness, { partition: null }), historyOf(all), model, 150, 1_096)
        const middles = new Map<OperationBar, number>()
        let y = 0
        for (const row of layout.rows)
          for (let lane = 0; lane < row.lanes; lane++, y += 68)
            for (const bar of row.bars) if (bar.lane === lane) middles.set(bar, y)
        const crossed = (points: readonly Point[], except: readonly OperationBar[], margin = -0.01): OperationBar[] =>
          layout.bars.filter(
            bar =>
              !except.includes(bar) &&
              points.some(
                position =>
                  position.x > bar.fromX &&
                  position.x < bar.toX &&
                  Math.abs(position.y - (middles.get(bar) ?? 0)) < halfBar + margin,
              ),
          )
        const idOf = (n: number): number => witness[n % witness.length]?.id ?? 0
        const edges = joins.flatMap(([from, to]): WitnessEdge[] =>
          idOf(from) === idOf(to) ? [] : [{ from: idOf(from), to: idOf(to), why: '' }],
        )
        const router = new ArrowRouter(layout.bars, middles, halfBar, 140, 1_168)
        for (const { from, to } of edges) {
          const ends = [from, to].map(id => layout.bars.find(bar => bar.operation.id === id) as OperationBar)
          const [a, b] = ends as [OperationBar, OperationBar]
          const { points } = router.route(a, b, 0, 1)
          expect(crossed(points, ends)).toEqual([])
          for (const [bar, end] of [
            [a, points[0]],
            [b, points.at(-1)],
          ] as const)
            expect([
              Math.abs((end?.y ?? 0) - (middles.get(bar) ?? 0)),
              (end?.x ?? 0) > bar.fromX && (end?.x ?? 0) < bar.toX,
            ]).toEqual([halfBar, true])
          const [first, last] = [points[0] as Point, points.at(-1) as Point]
          straightCrossings += crossed(
            Array.from({ length: 20 }, (_, n) => ({
              x: first.x + ((last.x - first.x) * n) / 20,
              y: first.y + ((last.y - first.y) * n) / 20,
            })),
            ends,
          ).length
        }
        const { labels } = drawArrows(
          witnessOf(witness, { edges: edges.slice(0, 3) }),
          layout,
          middles,
          halfBar,
          140,
          1_168,
        )
        for (const label of labels)
          expect(
            crossed(
              [{ x: Number(/cx="([-\d.]+)/.exec(label)?.[1]), y: Number(/cy="([-\d.]+)/.exec(label)?.[1]) }],
              [],
              5,
            ),
          ).toEqual([])
      }),
      propertyRuns({ test: 100, soak: 1_000 }),
    )
    // Straight lines would have failed the test.
    expect(straightCrossings).toBeGreaterThan(20)
  })

  test('bars in a lane never overlap, and their horizontal order matches real-time order', () => {
    const model = models['register']?.create(null)
    if (model === undefined) throw new Error('no register')
    fc.assert(
      fc.property(random, specs => {
        const { all, witness } = historyFrom(specs)
        const { bars, rows } = computeLayout(witnessOf(witness, { partition: null }), historyOf(all), model, 100, 1_000)
        for (const row of rows)
          for (const a of row.bars)
            for (const b of row.bars)
              expect(a === b || a.lane !== b.lane || a.toX <= b.fromX || b.toX <= a.fromX).toBe(true)
        for (const a of bars)
          for (const b of bars)
            expect(a.ret !== null && a.ret < b.operation.call).toBe(a.ret !== null && a.toX < b.fromX)
        for (const { fromX, toX } of bars) expect(fromX >= 100 && fromX < toX && toX <= 1_000.001).toBe(true)
      }),
      propertyRuns({ test: 100, soak: 1_000 }),
    )
  })
})

test('wraps long text and truncates it with an ellipsis', () => {
  const lines = wrapText('word '.repeat(200), 400, 20, 3)
  expect(lines).toHaveLength(3)
  expect(lines[2]).toMatch(/…$/)
  for (const line of lines) expect(estimateTextWidth(line, 20)).toBeLessThanOrEqual(400)
  expect(wrapText('x'.repeat(500), 400, 20, 3)[0]).toMatch(/^x+…$/)
  expect(escapeXml('<a b="c" d=\'e\'>&\u0007\ud800')).toBe('&lt;a b=&quot;c&quot; d=&#39;e&#39;&gt;&amp;??')
})
