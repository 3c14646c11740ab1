import { describe, expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import type { ActionButton } from '#client/model/student/action-panel.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import type { Self } from '#shared/missions/logical-clocks/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { compare, entry, ackMessage, node, operationMessage, place } from './fixtures.ts'

const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0], { verb: 'pay' })
const C1 = entry('C1', [7, 0, 4, 3], { dependencies: [0, 1, 0] })
const session = { id: 'B1', timestamp: B1.timestamp }

describe('the student view', () => {
  test('shows the clock, the orders and the outbox size, all as persisted state', () => {
    const { statePanel, role } = logicalClocks.view.student(
      node({ timestamp: [5, 2, 4, 0], log: [A1, B1], outbox: [{ id: 'A1', acks: ['B'] }] }),
    )
    expect(role).toBe('2 in the log')
    expect(statePanel.map(({ label, value }) => `${label}: ${value}`)).toEqual([
      'Lamport clock: 5',
      'Order 1: paid',
      'Order 2: none',
      'Order 3: none',
      'Unacknowledged: 1',
    ])
    expect(statePanel.every(({ where }) => where === 'disk')).toBe(true)
  })

  test("shows the vector in seat order, and marks the node's component", () => {
    const vectorPanel = (self: Self): unknown =>
      logicalClocks.view.student(self).panels?.find(({ kind }) => kind === 'vector')
    expect(vectorPanel(node({ id: 'B', timestamp: [9, 2, 5, 1] }))).toEqual({
      kind: 'vector',
      title: 'Your vector clock',
      of: [
        { node: 'A', value: 2, own: false },
        { node: 'B', value: 5, own: true },
        { node: 'C', value: 1, own: false },
      ],
    })
  })

  test("shows the last eight log entries, newest first, with their origins' timestamps", () => {
    const log = Array.from({ length: 10 }, (_, i) => entry(`A${i + 1}`, [i + 1, i + 1, 0, 0]))
    const panel = logicalClocks.view.student(node({ log })).panels?.find(({ kind }) => kind === 'table')
    const rows = panel?.kind === 'table' ? panel.rows : []
    expect(rows.map(({ key }) => key)).toEqual(['A10', 'A9', 'A8', 'A7', 'A6', 'A5', 'A4', 'A3'])
    expect(rows[0]?.cells).toEqual(['A10', 'create 1', '10 [10 0 0]'])
  })

  test('fits a seven-node timestamp with two-digit components on one line', () => {
    const log = [entry('A19', [99, 57, 47, 58, 56, 61, 60, 59], { verb: 'cancel', order: 3 })]
    const panel = logicalClocks.view.student(node({ log })).panels?.find(({ kind }) => kind === 'table')
    const cells = panel?.kind === 'table' ? (panel.rows[0]?.cells ?? []) : []
    expect(cells.join('')).toContain('99 [')
    // The number of characters that fit in a row, without the gaps between its columns.
    expect(cells.join('').length).toBeLessThanOrEqual(37)
  })

  test('shows what each peer has not acknowledged, and the time of the next retransmission', () => {
    const { peers, countdown } = logicalClocks.view.student(
      node({
        log: [A1],
        outbox: [
          { id: 'A1', acks: ['B'] },
          { id: 'A2', acks: [] },
        ],
        inbox: [ackMessage(1, 'B', 'A1')],
      }),
    )
    expect([peers['B'], peers['C']]).toMatchObject([
      { note: 'may lack 1', belief: 'alive', lastHeardAtMs: 90_000 },
      { note: 'may lack 2', belief: 'silent', lastHeardAtMs: null },
    ])
    expect(countdown).toEqual({ label: 'retransmit', fromMs: 99_000, dueMs: 107_000 })
    expect(logicalClocks.view.student(node())).toMatchObject({ role: 'an empty log', countdown: null, prompt: null })
  })

  test('counts deliverable operations, but not duplicates, handled messages or held-back operations', () => {
    const inbox = [
      operationMessage(1, 'B', B1),
      operationMessage(2, 'C', C1),
      operationMessage(3, 'C', entry('C2', [9, 0, 4, 4]), { handled: true }),
    ]
    expect(logicalClocks.view.student(node({ inbox })).prompt).toBe('1 operation waits to be applied.')
    expect(logicalClocks.view.student(node({ inbox, log: [B1] })).prompt).toBe('1 operation waits to be applied.')
    expect(logicalClocks.view.student(node({ inbox: inbox.slice(1) })).prompt).toMatch(/^You hold back 1 operation: /)
  })
})

describe('a message card', () => {
  test("shows the origin's timestamp, and flags a missing dependency or a duplicate", () => {
    const textOf = (self: Self, logEntry = C1): string | null =>
      logicalClocks.view.describeMessage(self, operationMessage(1, 'C', logEntry)).why
    expect([textOf(node()), textOf(node({ log: [B1] })), textOf(node({ log: [B1, C1] }))]).toEqual([
      'Timestamp 7 [0 4 3]. A dependency is missing.',
      'Timestamp 7 [0 4 3].',
      'You have it already.',
    ])
  })

  test('marks an acknowledgement as stale once the operation has left the outbox', () => {
    const textOf = (self: Self): object => logicalClocks.view.describeMessage(self, ackMessage(1, 'B', 'A1'))
    expect([textOf(node({ outbox: [{ id: 'A1', acks: [] }] })), textOf(node())]).toMatchObject([
      { text: 'B has A1', stale: false },
      { stale: true },
    ])
  })
})

describe('a request card', () => {
  const textOf = (self: Self, request: ReturnType<typeof place>): object =>
    logicalClocks.view.describeRequest(self, request)
  test("shows the client's timestamp, or that its previous operation is missing", () => {
    expect(textOf(node(), place(1))).toEqual({ command: 'pay order 2', waitReason: 'It has no dependency.' })
    expect(textOf(node({ log: [B1] }), place(1, session))).toEqual({
      command: 'pay order 2',
      waitReason: 'After B1, timestamp 4 [0 4 0].',
    })
    expect(textOf(node(), place(1, session))).toEqual({
      command: 'pay order 2',
      waitReason: 'After B1, which you do not have yet.',
    })
  })

  test('shows both timestamps of a comparison', () => {
    expect(textOf(node({ log: [A1, B1] }), compare(1))).toEqual({
      command: 'A1 or B1 first?',
      waitReason: 'A1, create order 1: 1 [1 0 0]\nB1, pay order 1: 4 [0 4 0]',
    })
    expect(textOf(node(), compare(1))).toEqual({
      command: 'which came first?',
      waitReason: 'too few operations are known',
    })
  })
})

describe('the buttons', () => {
  const mission = missions['logical-clocks'] as Mission
  const buttonsOf = (self: Self, level: Level): ActionButton[] => {
    const { cards, tickets, dock } = buildActionPanel(
      mission,
      self as never,
      level,
      { message: null, request: null, pinnedMessage: null, lastColumn: null },
      null,
    )
    return [...cards.flatMap(({ buttons }) => buttons), ...tickets.flatMap(({ buttons }) => buttons), ...dock]
  }
  const buttonFor = (self: Self, level: Level, kind: string): ActionButton | undefined =>
    buttonsOf(self, level).find(({ action }) => action.kind === kind)

  test('ask for the timestamp at L0, and fill it in from L1 on', () => {
    const self = node({
      timestamp: [5, 1, 4, 0],
      log: [B1],
      inbox: [operationMessage(1, 'C', C1)],
      requests: [place(2, session)],
    })
    expect(
      ['apply', 'create-operation'].map(kind => buttonFor(self, 'L0', kind)?.openFields.map(({ name }) => name)),
    ).toEqual([['timestamp'], ['timestamp']])
    expect(buttonFor(self, 'L1', 'apply')).toMatchObject({
      openFields: [],
      action: { kind: 'apply', message: 1, timestamp: [8, 2, 4, 3] },
    })
    expect(buttonFor(self, 'L1', 'create-operation')).toMatchObject({
      openFields: [],
      action: { kind: 'create-operation', request: 2, timestamp: [6, 2, 4, 0] },
    })
  })

  test('warn of an early apply at L1 and L2 but not at L0, and never refuse it', () => {
    const self = node({ inbox: [operationMessage(1, 'C', C1)] })
    for (const level of ['L1', 'L2'] as const)
      expect(buttonFor(self, level, 'apply')).toMatchObject({
        refusal: null,
        warning: 'C1 depends on operations that you lack. Press again to apply it anyway.',
      })
    expect(buttonFor(self, 'L0', 'apply')).toMatchObject({ refusal: null, warning: null })
    expect(buttonFor(node({ log: [B1], inbox: [operationMessage(1, 'C', C1)] }), 'L1', 'apply')?.warning).toBeNull()
  })

  test('refuse a request whose dependency is missing', () => {
    expect(buttonFor(node({ requests: [place(1, session)] }), 'L1', 'create-operation')?.refusal).toBe(
      'It depends on B1, which is not in your log yet.',
    )
  })

  test('include the routines only at L0', () => {
    const self = node({
      log: [A1, B1],
      outbox: [{ id: 'A1', acks: [] }],
      inbox: [ackMessage(1, 'B', 'A1'), operationMessage(2, 'B', B1)],
    })
    expect(
      buttonsOf(self, 'L0')
        .map(({ action }) => action.kind)
        .toSorted(),
    ).toEqual(['ack', 'record-ack', 'retransmit', 'set-retransmit-interval'])
    expect(buttonsOf(self, 'L1').map(({ action }) => action.kind)).toEqual(['set-retransmit-interval'])
  })
})
