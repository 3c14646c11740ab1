import { describe, expect, test } from 'vitest'
import { describeRefusal } from '#shared/describe/refusals.ts'
import { buildActionPanel, buttonForShortcut, BUTTONS_MAX, defaultTargetPeer } from '#client/model/student/actions.ts'
import type { ActionButton, ActionPanel, PanelSelection } from '#client/model/student/action-panel.ts'
import {
  SHORTCUT_GUARD_MS,
  CONFIRM_MS_MIN,
  CONFIRM_MS_MAX,
  createInputController,
} from '#client/model/student/input-controller.ts'
import { createNodeClock } from '#client/model/student/node-clock.ts'
import { buildStatusLine } from '#client/model/student/status-line.ts'
import { crashQuestionOf } from '#shared/seat/prediction.ts'
import { splitByTerms } from '#client/pages/play/round/glossary-text.tsx'
import { buildStudentScene } from '#client/model/student/scene.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import { missions } from '#shared/missions/index.ts'
import { election } from '#shared/missions/election/index.ts'
import { parseFields } from '#shared/sim/model/fields.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import type { RequestResult } from '#client/link/room/requests.ts'
import { computeHints } from '#client/model/student/hint.ts'

const mission = missions['election'] as Mission
const NO_SELECTION: PanelSelection = { message: null, request: null, pinnedMessage: null, lastColumn: null }

/** Starts a round with a student at A and bots elsewhere. */
function startRound(n: number, level: Level, sink: (fact: Fact) => void = () => {}): Simulation {
  const settings = createSettings(mission, n, 5, 180_000, level, ['student', 'bot', 'bot', 'bot', 'bot'])
  return startSimulation({ mission, faults, sink }, n, settings)
}

/** Builds node A's state with the given inbox. */
function selfWith(
  messages: {
    from: string
    kind: 'request-vote' | 'heartbeat' | 'vote'
    term: number
    atMs: number
    handled?: boolean
  }[],
  clockMs = 60_000,
  term = 1,
): Self {
  const rng = { between: (_purpose: string, _key: string, min: number) => min }
  const { disk, memory } = election.protocol.initialState(
    'A',
    ['B', 'C', 'D', 'E'],
    10_000,
    election.setup.timings('L2'),
    false,
    rng,
  )
  return {
    id: 'A',
    peers: ['B', 'C', 'D', 'E'],
    clockMs,
    disk: { ...disk, term },
    memory,
    requests: [],
    timings: election.setup.timings('L2'),
    inbox: messages.map(({ from, kind, term: about, atMs, handled = false }, index) => ({
      n: index + 1,
      from,
      atMs,
      handled,
      body:
        kind === 'heartbeat'
          ? { kind, term: about, seq: index }
          : kind === 'vote'
            ? { kind, term: about, granted: true }
            : { kind, term: about },
    })),
  }
}
const withRequests = (self: Self, count: number): Self => ({
  ...self,
  requests: Array.from({ length: count }, (_, n) => ({
    n: n + 1,
    operation: { kind: 'request', id: 1_000 + n },
    atMs: self.clockMs - 2_000,
    deadlineAtMs: self.clockMs + 9_000 - n * 1_000,
  })),
})
const activeMessageId = (panel: ActionPanel): number | null =>
  panel.cards.find(card => card.state === 'hot')?.message.n ?? null
const allButtons = (panel: ActionPanel): ActionButton[] => [
  ...panel.cards.flatMap(card => card.buttons),
  ...panel.tickets.flatMap(ticket => ticket.buttons),
  ...panel.dock,
]

describe('buildActionPanel', () => {
  test.each<Level>(['L0', 'L1', 'L2'])(
    'at %s, offers at most six uniquely numbered, valid buttons throughout a round',
    level => {
      let pressed = 0
      let full = 0
      for (let n = 0; n < 8; n++) {
        const refused: string[] = []
        const sim = startRound(n, level, fact => {
          if (fact.kind === 'refused') refused.push(describeRefusal(fact.reason, null))
        })
        let selection = NO_SELECTION
        for (let atMs = 1_000; atMs < 180_000; atMs += 1_500) {
          sim.runUntil(atMs)
          if (atMs === 61_000)
            sim.submit({ kind: 'fault', atMs, id: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 10_000 })
          const node = sim.world.nodes[0]
          if (node === undefined || !node.isUp) continue
          const self = structuredClone(sim.self(0))
          const panel = buildActionPanel(mission, self, level, selection, null)
          selection = panel.selection
          const numbered = allButtons(panel).filter(button => button.shortcut !== null)
          expect(new Set(numbered.map(button => button.shortcut)).size).toBe(numbered.length)
          expect(numbered.length).toBeLessThanOrEqual(BUTTONS_MAX)
          if (numbered.length === BUTTONS_MAX) full++
          expect(panel.cards.filter(card => card.state === 'hot').length).toBeLessThanOrEqual(1)
          expect(panel.tickets.filter(ticket => ticket.isActive).length).toBeLessThanOrEqual(1)
          const button = buttonForShortcut(panel, numbered[(n * 31 + atMs / 500) % BUTTONS_MAX]?.shortcut ?? 0)
          if (button === null || button.openFields.length > 0 || button.refusal !== null) continue
          const { kind, message, request, ...fields } = button.action
          expect(
            parseFields(
              mission.protocol.actions[kind]?.fields ?? {},
              {
                ...fields,
                ...(message === undefined ? {} : { message }),
                ...(request === undefined ? {} : { request }),
              },
              self,
            ),
          ).toMatchObject({ ok: true })
          pressed++
          // As on the server: recordings refer to messages and requests by their global ids.
          const messageId = toGlobalMessageId(node, Number(message))
          const requestId = node.requestIds[Number(request)]
          sim.submit({
            kind: 'act',
            atMs,
            seat: 0,
            action: {
              ...fields,
              kind,
              ...(messageId === undefined ? {} : { message: messageId }),
              ...(requestId === undefined ? {} : { request: requestId }),
            },
          })
        }
        expect(refused).toEqual([])
      }
      expect(pressed).toBeGreaterThan(200)
      expect(full).toBeGreaterThan(0)
    },
  )

  test('does not change the active card when a newer message arrives', () => {
    const before = buildActionPanel(
      mission,
      selfWith([{ from: 'B', kind: 'request-vote', term: 2, atMs: 58_000 }]),
      'L2',
      NO_SELECTION,
      null,
    )
    expect(activeMessageId(before)).toBe(1)
    const after = buildActionPanel(
      mission,
      selfWith([
        { from: 'B', kind: 'request-vote', term: 2, atMs: 58_000 },
        { from: 'C', kind: 'request-vote', term: 3, atMs: 59_500 },
      ]),
      'L2',
      before.selection,
      null,
    )
    expect(activeMessageId(after)).toBe(1)
    expect(after.cards.map(card => card.state)).toEqual(['hot', 'new'])
  })

  test('collapses a repeated message into one card with a count', () => {
    const panel = buildActionPanel(
      mission,
      selfWith([1, 2, 3].map(n => ({ from: 'B', kind: 'request-vote' as const, term: 2, atMs: 50_000 + n * 1_000 }))),
      'L2',
      NO_SELECTION,
      null,
    )
    expect(panel.cards.map(card => [card.message.n, card.repeatCount])).toEqual([[3, 3]])
  })

  test('makes a message pending again when it is resent after an answer', () => {
    const panel = buildActionPanel(
      mission,
      selfWith([
        { from: 'B', kind: 'request-vote', term: 2, atMs: 51_000, handled: true },
        { from: 'B', kind: 'request-vote', term: 2, atMs: 57_000 },
      ]),
      'L2',
      NO_SELECTION,
      null,
    )
    expect(activeMessageId(panel)).toBe(2)
  })

  test('deactivates a long-ignored message but lets it be selected', () => {
    const self = selfWith([{ from: 'B', kind: 'request-vote', term: 2, atMs: 30_000 }])
    const panel = buildActionPanel(mission, self, 'L2', NO_SELECTION, null)
    expect([activeMessageId(panel), panel.cards[0]?.buttons.length]).toEqual([null, 2])
    expect(
      activeMessageId(
        buildActionPanel(
          mission,
          self,
          'L2',
          { message: 1, request: null, pinnedMessage: 1, lastColumn: 'message' },
          null,
        ),
      ),
    ).toBe(1)
  })

  test('does not activate a stale message, and warns about its old term except at L0', () => {
    const self = selfWith([{ from: 'B', kind: 'request-vote', term: 2, atMs: 59_000 }], 60_000, 5)
    expect(buildActionPanel(mission, self, 'L2', NO_SELECTION, null).cards[0]?.state).toBe('old')
    const pinnedSelection: PanelSelection = { message: 1, request: null, pinnedMessage: 1, lastColumn: 'message' }
    expect(buildActionPanel(mission, self, 'L2', pinnedSelection, null).cards[0]?.buttons[0]?.warning).toContain(
      'Term 2 is over',
    )
    expect(buildActionPanel(mission, self, 'L0', pinnedSelection, null).cards[0]?.buttons[0]?.warning).toBeNull()
  })

  test('offers routines only where they are not automated', () => {
    const self = selfWith([{ from: 'B', kind: 'heartbeat', term: 1, atMs: 59_000 }])
    const labels = (level: Level): string[] =>
      buildActionPanel(mission, self, level, NO_SELECTION, null).cards.flatMap(card =>
        card.buttons.map(button => button.label),
      )
    expect(labels('L0')).toContain('Acknowledge')
    expect(labels('L1')).not.toContain('Acknowledge')
  })

  test('offers to adopt the higher term of an automatically acknowledged heartbeat', () => {
    const labels = (term: number): string[] =>
      buildActionPanel(
        mission,
        selfWith([{ from: 'B', kind: 'heartbeat', term: 3, atMs: 59_000, handled: true }], 60_000, term),
        'L1',
        NO_SELECTION,
        null,
      ).cards.flatMap(card => card.buttons.map(button => button.label))
    expect([labels(2), labels(3)]).toEqual([['Adopt term'], []])
  })

  test('activates only the last touched column when not all buttons fit', () => {
    const candidate = withRequests(selfWith([{ from: 'B', kind: 'request-vote', term: 3, atMs: 59_000 }]), 2)
    Object.assign(candidate.memory, { role: 'candidate', votes: ['A'] })
    const left = buildActionPanel(mission, candidate, 'L0', NO_SELECTION, null)
    expect([activeMessageId(left), left.tickets.some(ticket => ticket.isActive)]).toEqual([1, false])
    const right = buildActionPanel(
      mission,
      candidate,
      'L0',
      { message: null, request: 1, pinnedMessage: null, lastColumn: 'request' },
      null,
    )
    expect([activeMessageId(right), right.tickets.find(ticket => ticket.isActive)?.request.n]).toEqual([null, 1])
  })

  test('highlights Lead with enough votes, without renumbering, and warns against a new election', () => {
    const self = selfWith([{ from: 'B', kind: 'vote', term: 1, atMs: 59_000 }])
    Object.assign(self.memory, { role: 'candidate', votes: ['A', 'C', 'D'] })
    const counting = buildActionPanel(mission, self, 'L1', NO_SELECTION, null)
    const counted = buildActionPanel(mission, { ...self, inbox: [] }, 'L1', counting.selection, null)
    expect([buttonForShortcut(counting, 1)?.action.kind, buttonForShortcut(counted, 1)]).toEqual(['count-vote', null])
    expect(counted.dock).toEqual(counting.dock)
    expect(buildStatusLine(counted, 60_000).buttonIds).toEqual(['become-leader'])
    expect(counted.dock.find(({ id }) => id === 'start-election')?.warning).toContain('enough votes')
  })

  test('warns a leader without a lease before it serves, and hints at the lease', () => {
    const self = withRequests(selfWith([]), 1)
    const panel = (): ActionPanel => buildActionPanel(mission, self, 'L2', NO_SELECTION, null)
    Object.assign(self.memory, { role: 'leader', electedAtMs: 50_000 })
    expect(panel().tickets[0]?.buttons[0]?.warning).toContain('no lease')
    expect(computeHints(mission, 'L2', self, panel())).toEqual([expect.stringContaining('as a leader with a lease')])
    Object.assign(self.memory, { acks: { B: 59_000, C: 59_000 } })
    expect(panel().tickets[0]?.buttons[0]?.warning).toBeNull()
  })

  test('orders requests by deadline', () => {
    const panel = buildActionPanel(mission, withRequests(selfWith([]), 3), 'L2', NO_SELECTION, null)
    expect(panel.tickets.map(ticket => ticket.request.n)).toEqual([3, 2, 1])
    expect(panel.tickets.map(ticket => ticket.isActive)).toEqual([true, false, false])
  })

  test('redirects to the selected peer or the last heard leader, or asks for a target', () => {
    const self = withRequests(selfWith([]), 1)
    const redirect = (target: string | null): ActionButton | undefined =>
      buildActionPanel(mission, self, 'L2', NO_SELECTION, target).tickets[0]?.buttons.find(
        button => button.action.kind === 'redirect',
      )
    expect(redirect(null)?.openFields.map(openField => openField.name)).toEqual(['to'])
    Object.assign(self.memory, {
      lastMessage: { C: { atMs: 58_000, term: 1, kind: 'heartbeat' }, D: { atMs: 59_000, term: 1, kind: 'vote' } },
    })
    expect(redirect(null)?.action).toMatchObject({ to: 'C' })
    expect(redirect('D')?.action).toMatchObject({ to: 'D' })
    expect(defaultTargetPeer(mission.view.student(self), 'nobody')).toBe('C')
  })

  test('shows a countdown in the status line but omits it from the spoken text', () => {
    const panel = buildActionPanel(
      mission,
      withRequests(selfWith([{ from: 'B', kind: 'request-vote', term: 2, atMs: 59_000 }]), 1),
      'L2',
      NO_SELECTION,
      null,
    )
    expect(buildStatusLine(panel, 60_000).visible).toEqual([
      'B asks for your vote in term 2.',
      'Request 1000 times out in 9 s.',
    ])
    expect(buildStatusLine(panel, 60_000).spoken).toBe(buildStatusLine(panel, 63_000).spoken)
    expect(
      buildStatusLine(buildActionPanel(mission, selfWith([], 12_000), 'L2', NO_SELECTION, null), 12_000).visible[0],
    ).toMatch(/^Nothing waits for you\. In \d+ s, if nothing arrives: election\.$/)
  })
})

describe('InputController', () => {
  function setup(live = true) {
    const state = { nowMs: 1_000, live }
    const acts: unknown[] = []
    const warnings: string[] = []
    const resolvers: ((answer: RequestResult) => void)[] = []
    const controller = createInputController({
      isPaused: () => false,
      now: () => state.nowMs,
      isLive: () => state.live,
      warn: text => {
        warnings.push(text)
      },
      act: action => {
        acts.push(action)
        return new Promise(resolve => {
          resolvers.push(resolve)
        })
      },
    })
    return { controller, state, acts, warnings, resolvers }
  }
  const button = (rest: Partial<ActionButton> = {}): ActionButton => ({
    id: 'start-election',
    label: 'Stand',
    consequence: null,
    action: { kind: 'start-election' },
    autoFilled: [],
    openFields: [],
    currentValues: {},
    refusal: null,
    warning: null,
    inRow: false,
    shortcut: 1,
    ...rest,
  })
  const panelWith = (...dock: ActionButton[]): ActionPanel => ({
    ...buildActionPanel(mission, selfWith([]), 'L2', NO_SELECTION, null),
    dock,
  })

  test('sends one action for repeated presses until the server responds', async () => {
    const { controller, acts, resolvers } = setup()
    controller.press(button())
    controller.press(button())
    expect(acts).toEqual([{ kind: 'start-election' }])
    resolvers[0]?.({ ok: true })
    await Promise.resolve()
    await Promise.resolve()
    controller.press(button())
    expect(acts.length).toBe(2)
  })

  test('requires a second press within the confirmation window for a warned button', () => {
    const { controller, state, acts } = setup()
    const warned = button({ warning: 'You voted already. Press again to vote twice.' })
    controller.press(warned)
    state.nowMs += CONFIRM_MS_MIN - 1
    controller.press(warned)
    expect(acts).toEqual([])
    state.nowMs += CONFIRM_MS_MAX
    controller.press(warned)
    expect(acts).toEqual([])
    state.nowMs += CONFIRM_MS_MIN
    controller.press(warned)
    expect(acts.length).toBe(1)
  })

  test('ignores a number key whose meaning has just changed', () => {
    const { controller, state, acts, warnings } = setup()
    controller.observe(panelWith(button()))
    state.nowMs += 5_000
    const changed = panelWith(button({ id: 'grant-vote 4', action: { kind: 'grant-vote', message: 4 } }))
    controller.observe(changed)
    state.nowMs += SHORTCUT_GUARD_MS - 1
    controller.pressNumber(changed, 1)
    expect(acts).toEqual([])
    expect(warnings.length).toBe(1)
    state.nowMs += 1
    controller.pressNumber(changed, 1)
    expect(acts).toEqual([{ kind: 'grant-vote', message: 4 }])
  })

  test('shows a warning and sends nothing when offline or when the action is refused', () => {
    const { controller, state, acts, warnings } = setup(false)
    controller.press(button())
    state.live = true
    controller.press(button({ refusal: 'You are not standing.' }))
    controller.pressNumber(panelWith(), 1)
    expect(acts).toEqual([])
    expect(warnings).toEqual(['Your network is gone.', 'You are not standing.'])
  })

  test("shows the server's refusal", async () => {
    const { controller, resolvers, warnings } = setup()
    controller.press(button())
    resolvers[0]?.({ ok: false, reason: 'That message is gone.' })
    await Promise.resolve()
    await Promise.resolve()
    expect(warnings).toEqual(['That message is gone.'])
  })

  test('tracks actions until the node performs them, refuses them or has none left', async () => {
    const { controller, resolvers } = setup()
    const grant = button({ id: 'grant-vote 4', action: { kind: 'grant-vote', message: 4 } })
    const deny = button({ id: 'deny-vote 5', action: { kind: 'deny-vote', message: 5 } })
    const pending = (): string[] => [...controller.queued.value]
    const press = (...some: ActionButton[]): void => some.forEach(item => controller.press(item))
    press(button(), grant, deny)
    for (const answer of resolvers.splice(0)) answer({ ok: true })
    await Promise.resolve()
    await Promise.resolve()
    expect([pending(), controller.sending.value.size]).toEqual([['start-election', 'grant-vote 4', 'deny-vote 5'], 0])
    controller.handleOutcome({ kind: 'grant-vote', message: 3 })
    expect(pending()).toEqual(['start-election', 'grant-vote 4', 'deny-vote 5'])
    // The node works in order, so earlier actions without an outcome were dropped.
    controller.handleOutcome({ kind: 'grant-vote', message: 4 })
    expect(pending()).toEqual(['deny-vote 5'])
    controller.handleOutcome('refused')
    press(button(), grant)
    controller.handleOutcome('nothing left')
    expect(pending()).toEqual([])
    press(deny)
    resolvers.at(-1)?.({ ok: false, reason: 'The round is over.' })
    await Promise.resolve()
    await Promise.resolve()
    expect(pending()).toEqual([])
  })

  test('opens a form for missing fields and acts only when it is submitted', () => {
    const { controller, acts } = setup()
    const formButton = button({
      id: 'set-timeout',
      action: { kind: 'set-timeout' },
      openFields: [
        {
          name: 'timeoutMs',
          field: { type: 'integer', min: 1, max: 9, step: 1, unit: 'ms', label: 'Wait', defaultValue: 5 },
        },
      ],
    })
    controller.press(formButton)
    expect([controller.editingId.value, acts.length]).toEqual(['set-timeout', 0])
    controller.submitForm(formButton, { timeoutMs: 7 })
    expect(acts).toEqual([{ kind: 'set-timeout', timeoutMs: 7 }])
    expect(controller.editingId.value).toBeNull()
  })
})

describe('NodeClock', () => {
  test("runs at the round's speed, can stop, and never runs backwards", () => {
    const clock = createNodeClock()
    clock.setSpeed(2, 0)
    clock.sync(10_000, 0)
    expect(clock.at(500)).toBe(11_000)
    clock.setSpeed(0, 500)
    expect(clock.at(9_000)).toBe(11_000)
    clock.setSpeed(1, 9_000)
    // A delayed step reports an earlier time.
    clock.sync(10_900, 9_050)
    expect(clock.at(9_060)).toBe(11_000)
    expect(clock.at(9_500)).toBe(11_350)
    clock.reset(0)
    clock.sync(5_000, 10_000)
    expect(clock.at(10_000)).toBe(5_000)
  })
})

describe('buildStudentScene', () => {
  const now = {
    clockMs: 60_000,
    displayTimeMs: 5,
    packets: [],
    frozen: false,
    crashed: false,
    selectedPeer: null,
    timers: [],
    isBot: (id: string) => id === 'B',
  }
  const self = selfWith([])
  Object.assign(self.memory, {
    lastMessage: {
      B: { atMs: 59_000, term: 1, kind: 'heartbeat' },
      C: { atMs: 20_000, term: 1, kind: 'heartbeat' },
      E: { atMs: 20_000, term: 1, kind: 'vote' },
    },
  })
  const scene = (rest: Partial<typeof now> = {}) =>
    buildStudentScene('A', self.peers, mission.view.student(self), { ...now, ...rest })

  test("shows the node's belief about each peer and its age", () => {
    const nodes = Object.fromEntries(scene().nodes.map(node => [node.id, node]))
    expect(nodes['B']).toMatchObject({
      state: 'ok',
      shape: 'square',
      isLeader: true,
      labelLines: ['alive', 'heard 1.0 s ago', 'leads term 1'],
    })
    expect(nodes['B']?.freshness).toBeGreaterThan(0.9)
    expect(nodes['C']).toMatchObject({ state: 'suspected', freshness: 0, isLeader: false })
    expect(nodes['E']).toMatchObject({ state: 'ok', freshness: 0 })
    expect(nodes['E']?.labelLines[0]).toBe('silent for 40 s')
    expect(nodes['D']).toMatchObject({ state: 'silent', freshness: 0, ring: null })
  })

  test('shows nothing about peers after a crash', () => {
    const dark = scene({ crashed: true })
    expect(dark.dark).toBe(true)
    expect(dark.nodes.filter(node => !node.own).map(node => [node.state, node.labelLines])).toEqual(
      self.peers.map(() => ['silent', []]),
    )
  })
})

describe('crash prediction question', () => {
  test('asks for the one value whose durability differs', () => {
    const statePanel = mission.view.student(selfWith([])).statePanel
    expect(crashQuestionOf(statePanel)).toEqual({
      target: 'gone',
      options: ['Term', 'Voted for', 'Timeout'],
      answer: 'Timeout',
    })
  })
  test('is null when all values have the same durability', () => {
    expect(crashQuestionOf([{ label: 'Term', value: '1', where: 'disk' }])).toBeNull()
  })
})

describe('glossary terms', () => {
  const glossary = { term: 'T', vote: 'V', 'split vote': 'S' }
  const matches = (text: string): string[] =>
    splitByTerms(text, glossary).flatMap(part => (part.meaning === null ? [] : [`${part.text}=${part.meaning}`]))

  test('matches whole words and plurals in any case, longest first', () => {
    expect(matches('One vote a term. Terms end; a split vote decides nothing. Determined voters.')).toEqual([
      'vote=V',
      'term=T',
      'Terms=T',
      'split vote=S',
    ])
  })

  test('matches terms that begin or end with non-ASCII letters', () => {
    const spanish = { réplica: 'R', quórum: 'Q', vector: 'V' }
    expect(
      splitByTerms('Réplicas y vectores: un quórum, y ninguna subréplica.', spanish).flatMap(({ term }) => term ?? []),
    ).toEqual(['réplica', 'vector', 'quórum'])
  })

  test('preserves the whole text and does not interpret markup', () => {
    for (const text of ['', 'vote', 'a <b>vote</b> & "term"', 'no such words (+?)'])
      expect(
        splitByTerms(text, glossary)
          .map(part => part.text)
          .join(''),
      ).toBe(text)
    expect(splitByTerms('a vote', {})).toEqual([{ text: 'a vote', term: null, meaning: null }])
  })
})
