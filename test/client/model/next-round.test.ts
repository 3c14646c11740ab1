// A page stays open while one round follows another.
import { signal } from '@preact/signals'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { RoomConnection } from '#client/room/connection.ts'
import type { LobbyView } from '#client/room/lobby-view.ts'
import { loadMissions, missionIds } from '#client/loader/missions.ts'
import { createStudentSession } from '#client/model/student/student-session.ts'
import type { StudentSession } from '#client/model/student/student-session.ts'
import { createRoundTracker } from '#client/pages/instructor/state/round.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { partial } from '../../helpers/partial.ts'
import { incidentAt, INITIAL_RESULT } from '../../shared/analysis/results.ts'

/** Every mission followed by the next, and one followed by itself. */
const PAIRS = [
  ...missionIds.map((id, index) => [missionIds.at(index - 1)!, id] as const),
  ['election', 'election'] as const,
]

/** Returns the server's messages about a round in which no student has acted yet. */
function messagesOf(round: number, missionId: string) {
  const mission = missions[missionId]!
  const nodes = mission.setup.nodes.defaultCount
  const settings = createSettings(mission, round, nodes, 60_000, 'L2', [
    'student',
    ...Array<'bot'>(nodes - 1).fill('bot'),
  ])
  const sim = startSimulation({ mission, faults, sink: () => {} }, round, settings)
  sim.runUntil(10_000)
  const cluster = {
    cluster: 0,
    name: `Cluster of round ${round}`,
    nodes: [...sim.ids],
    seed: round,
    clusterParams: {},
    clockOffsetsMs: [],
    nowMs: 0,
    facts: [],
    badges: sim.ids.map((_, seat) => mission.view.badge(sim.self(seat))),
    plans: [],
    result: INITIAL_RESULT,
    incidents: [],
    exposed: {},
  }
  return {
    self: new SeatView({ header: { round, missionId }, mission, sim }, 0).snapshot(),
    instructorView: { round, mission: missionId, level: 'L2' as const, clusters: [cluster] },
    recordings: { round, mission: missionId, recordings: [{ cluster: 0, name: cluster.name, id: `r${round}` }] },
  }
}

beforeAll(() => loadMissions(missionIds))

describe('the instructor page', () => {
  /** Returns a page that has followed round 1 to its end. */
  function afterRound(missionId: string) {
    const lobbyRound = signal(1)
    const tracker = createRoundTracker(
      () => ({ round: lobbyRound.value, phase: 'round', paused: true, speed: 1 }),
      vi.fn(),
    )
    onTestFinished(tracker.start())
    const { handlers, round } = tracker
    const { instructorView, recordings, self } = messagesOf(1, missionId)
    handlers.instructorView!(instructorView)
    handlers.clusterResult!({ cluster: 0, result: INITIAL_RESULT, incidents: [incidentAt(1_000)] })
    handlers.looked!({ cluster: 0, seat: 0, snapshot: self })
    handlers.recordings!(recordings)
    round.value!.selected.value = 2
    return { lobbyRound, handlers, round }
  }

  test.each(PAIRS)('retains nothing of %s in a round of %s', (first, second) => {
    const { lobbyRound, handlers, round } = afterRound(first)
    lobbyRound.value = 2
    expect(round.value).toBeNull()
    const { instructorView } = messagesOf(2, second)
    handlers.instructorView!(instructorView)
    const { mission, classView, recordings, inspectedNode, selected } = round.value!
    expect([mission.id, classView.value?.mission.id]).toEqual([second, second])
    expect(classView.value?.clusters).toMatchObject([{ incidents: [], badges: instructorView.clusters[0]!.badges }])
    expect([recordings.value, inspectedNode.value, selected.value]).toEqual([null, null, 0])
  })

  test('withholds a round until the lobby names it, and misses none of its messages', () => {
    const { lobbyRound, handlers, round } = afterRound('paxos')
    handlers.instructorView!(messagesOf(2, 'lease').instructorView)
    const plans = [{ name: 'p1', fromMs: 500, steps: [], seed: null }]
    handlers.plans!({ cluster: 0, plans })
    expect(round.value).toBeNull()
    lobbyRound.value = 2
    expect(round.value?.classView.value?.clusters[0]?.plans).toEqual(plans)
  })

  test('retains its round when it reconnects', () => {
    const { handlers, round } = afterRound('paxos')
    handlers.instructorView!(messagesOf(1, 'paxos').instructorView)
    expect(round.value?.selected.value).toBe(2)
  })

  test("ignores a node's state that was requested in the round before", () => {
    const { lobbyRound, handlers, round } = afterRound('paxos')
    const late = round.value!.inspectedNode.value!
    lobbyRound.value = 2
    handlers.instructorView!(messagesOf(2, 'paxos').instructorView)
    handlers.looked!(late)
    expect(round.value?.inspectedNode.value).toBeNull()
  })

  test("runs the clusters' clocks only while the round runs", () => {
    const lobby = signal({ round: 1, phase: 'round' as LobbyView['phase'], paused: false, speed: 2 })
    const tracker = createRoundTracker(() => lobby.value, vi.fn())
    onTestFinished(tracker.start())
    tracker.handlers.instructorView!(messagesOf(1, 'paxos').instructorView)
    const { clock } = tracker.round.value!.classView.value!.clusters[0]!
    const speeds = [{}, { paused: true }, { paused: false, phase: 'debrief' as const }].map(change => {
      lobby.value = { ...lobby.value, ...change }
      const nowMs = performance.now()
      clock.sync(10_000, nowMs)
      return Math.round((clock.at(nowMs + 1_000) - 10_000) / 1_000)
    })
    expect(speeds).toEqual([2, 0, 0])
  })

  test('requests a snapshot after a gap in the facts', () => {
    const resync = vi.fn<() => void>()
    const tracker = createRoundTracker(() => null, resync)
    onTestFinished(tracker.start())
    tracker.handlers.instructorView!(messagesOf(1, 'paxos').instructorView)
    tracker.handlers.facts!({ cluster: 0, nowMs: 0, facts: [partial({ n: 5 })], badges: {} })
    expect(resync).toHaveBeenCalledOnce()
  })

  test('shows no old clusters in the debrief of a round that it missed', () => {
    const { lobbyRound, handlers, round } = afterRound('paxos')
    lobbyRound.value = 2
    handlers.recordings!(messagesOf(2, 'lease').recordings)
    expect([round.value?.mission.id, round.value?.classView.value]).toEqual(['lease', null])
  })
})

describe("a student's page", () => {
  function openPage() {
    const request = vi.fn<RoomConnection['request']>(() => new Promise(() => {}))
    const link: Partial<RoomConnection> = {
      state: signal('live' as const),
      lobby: signal<LobbyView | null>(null),
      request,
    }
    const options = { code: '', ownName: () => 'Ada', onWelcome: () => {}, now: () => 0 }
    return { request, game: createStudentSession({ ...options, link: () => link as RoomConnection }) }
  }

  /** Returns a page that has played round 1, and whose node crashed before its last press was acknowledged. */
  function afterRound(missionId: string) {
    const page = openPage()
    const { game } = page
    const { handlers } = game.student
    const { self, recordings } = messagesOf(1, missionId)
    handlers.self(self)
    game.cards.press(game.cards.update(game.student.round.seat.value!).options.at(-1)?.id ?? '')
    game.actions.perform('last', { kind: 'last' })
    game.student.notify('A notice of round 1', 'warning')
    handlers.crashed({ restartInMs: null })
    handlers.result(INITIAL_RESULT)
    handlers.recordings(recordings)
    return page
  }

  /** Signals serialise as their values, so this also covers state that is added later. */
  const stateOf = ({ student, cards, actions }: StudentSession): unknown =>
    JSON.parse(
      JSON.stringify(
        [student, student.round.clockMs(), cards.update(student.round.seat.value!), [...actions.sending.value]],
        (key, value: { id?: string }) => (key === 'mission' ? value.id : value),
      ),
    )

  test.each(PAIRS)('after %s equals a new page in a round of %s', (first, second) => {
    const [used, fresh] = [afterRound(first), openPage()].map(({ game }) => {
      game.student.handlers.self(messagesOf(2, second).self)
      return stateOf(game)
    })
    expect(used).toEqual(fresh)
  })

  test('has no old seat or result in the debrief of a round that it missed', () => {
    const { student } = afterRound('paxos').game
    student.handlers.recordings(messagesOf(2, 'lease').recordings)
    expect([student.round.missionId, student.round.seat.value, student.round.result.value]).toEqual([
      'lease',
      null,
      null,
    ])
  })

  test("stops the node's clock while it has no connection", () => {
    const state = signal<RoomConnection['state']['value']>('live')
    const link = partial<RoomConnection>({
      state,
      lobby: signal(partial<LobbyView>({ phase: 'round', speed: 1, clusters: [] })),
    })
    let nowMs = 0
    const options = { code: '', ownName: () => 'Ada', onWelcome: () => {}, now: () => nowMs }
    const { student } = createStudentSession({ ...options, link: () => link })
    student.handlers.self(messagesOf(1, 'paxos').self)
    const startMs = student.round.clockMs()
    nowMs = 1_000
    state.value = 'lost'
    nowMs = 20_000
    expect(student.round.clockMs() - startMs).toBe(1_000)
  })

  test('sends no action of an earlier round', () => {
    const { game, request } = afterRound('paxos')
    const { actions } = game
    game.student.handlers.self(messagesOf(2, 'paxos').self)
    request.mockClear()
    actions.perform('late', { kind: 'set-backoff' })
    expect([request.mock.calls, game.student.round.notice.value]).toEqual([[], null])
  })
})
