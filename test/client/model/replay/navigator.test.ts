import { describe, expect, test } from 'vitest'
import { segmentId } from '#client/model/lanes/overview.ts'
import { parseReplayFragment, replayFragment } from '#client/model/replay/address.ts'
import { momentAt } from '#client/model/replay/moment.ts'
import { ReplayNavigator } from '#client/model/replay/navigator.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { describeListedFault } from '#client/model/replay/replay-text.ts'
import { isDecision, isProblem, nodeOf, ReplayLists } from '#client/model/replay/rows.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { describeContributingMistake } from '#shared/describe/incident.ts'
import { missions } from '#shared/missions/index.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { drawScreen } from '#shared/review/moments/pictures.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { asEarlierRound, replay } from '../../../helpers/recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'

const PARTITION = {
  do: 'fault',
  id: 'x',
  atMs: 20_000,
  type: 'partition',
  params: { side: ['A'] },
  durationMs: 12_000,
} as const
const replayed = replay(
  playDecisionCards(missions['quorum-store']!, {
    seed: 3,
    stage: 'guided',
    strategy: answerCarelessly(50),
    seats: [0, 1, 2, 3],
    extraSteps: [PARTITION],
    untilMs: 70_000,
  }),
)
const round = runToCompletion(buildReplayRound(replayed))
const evaluation = round.evaluation!
const best = evaluation.incidents.best()!
const other = evaluation.incidents.best(({ node, violation }) => node !== best.node && violation !== null)!

function open(fragment = '', info: RecordingInfo | null = null, source: ReplayRound = round) {
  const time = { nowMs: 0 }
  const lists = new ReplayLists(source, info, null)
  return {
    time,
    lists,
    navigator: new ReplayNavigator(source, lists, null, parseReplayFragment(fragment), () => time.nowMs),
  }
}

const infoOf = (viewer: RecordingInfo['viewer'], seats: RecordingInfo['seats']): RecordingInfo => ({
  viewer,
  clusters: [],
  seats,
})

describe("the cluster's list", () => {
  const { cluster } = open().lists

  test('is in time order', () => {
    expect(cluster.map(({ atMs }) => atMs)).toEqual(cluster.map(({ atMs }) => atMs).toSorted((a, b) => a - b))
  })

  test('has a row for the cause of every violation', () => {
    const causes = new Set(replayed.violations.map(({ n }) => evaluation.incidents.idOfViolation(n)))
    expect(causes.size).toBeGreaterThan(1)
    expect(cluster.map(({ id }) => id)).toEqual(expect.arrayContaining([...causes]))
  })

  test('has the faults, but not the standing adversary', () => {
    expect(round.observer.faults.map(({ type }) => type)).toContain('adversary')
    expect(cluster.flatMap(row => (row.kind === 'fault' ? row.fault.type : []))).toEqual(['partition'])
  })
})

describe("a student's replay", () => {
  const seats = ['A', 'B', 'C', 'D'].map(node => ({ node, name: null, isOwn: node === best.node }))
  const { lists } = open('', infoOf('student', seats))

  test("lists and marks no classmate's mistake", () => {
    const decisions = [...lists.cluster.filter(isDecision), ...lists.mistakes(false)]
    expect(new Set(decisions.map(nodeOf))).toEqual(new Set([best.node]))
  })

  test("names no classmate's mistake beside the student's own", () => {
    const suspect = {
      fact: other.decision.n,
      node: other.node!,
      atMs: 0,
      mistake: other.mistake!,
      isSuspect: true,
    } as const
    const incident = { ...best, related: [suspect] }
    expect(describeContributingMistake(incident, round.mission)?.sentence).toContain(other.node)
    expect(describeContributingMistake(incident, round.mission, lists.classmateNodes)).toBeNull()
  })

  test("still lists the violation that followed a classmate's mistake", () => {
    expect(lists.findViolation(other.violation!.n)).toMatchObject({ kind: 'fact', fact: other.violation })
  })
})

describe('a mark in the lanes', () => {
  test('of a violation stays at its time, and names the mistake to which it was traced', () => {
    const { navigator } = open()
    navigator.chooseInLanes(`fact-${best.violation!.n}`)
    expect(navigator.position).toMatchObject({ atMs: best.violation!.atMs, showsCluster: true })
    expect(momentAt(navigator, navigator.position).detail).toContain(`traced to node ${best.node}’s mistake`)
    expect(navigator.incidentToTell()?.id).toBe(best.id)
  })

  test('of a request says how it ended, and what its client had asked', () => {
    const { navigator } = open()
    const { start, end } = [...evaluation.trace.requests.values()].find(request => request.end !== null)!
    navigator.chooseInLanes(`fact-${end!.n}`)
    expect(momentAt(navigator, navigator.position)).toMatchObject({
      headline: describeFact(end!, round.mission),
      detail: expect.stringContaining(describeFact(start, round.mission)),
    })
  })
})

describe('changes of leader', () => {
  const raft = runToCompletion(
    buildReplayRound(replay(playDecisionCards(missions['replicated-log']!, { seed: 2, stage: 'unguided' }))),
  )
  const { navigator, lists } = open('', null, raft)
  const changes = lists.cluster.filter(row => row.kind === 'state')

  test('are listed at the instants at which a badge gains or loses its flag', () => {
    expect(new Set(changes.map(({ leadership }) => leadership))).toEqual(new Set(['gained', 'lost']))
    for (const { atMs, segment, leadership } of changes) {
      const seat = raft.replayed.recording.header.nodes.indexOf(segment.node)
      const flags = [atMs - 1, atMs].map(ms => raft.cursor.at(ms).badges[seat]!.isLeader)
      expect(flags).toEqual(leadership === 'gained' ? [false, true] : [true, false])
    }
  })

  test("are in their node's list too", () => {
    const [first] = changes
    expect(open(`#node=${first!.segment.node}`, null, raft).navigator.rows.map(({ id }) => id)).toContain(first!.id)
  })

  test('and other changes say that a student chose them, but not to a classmate', () => {
    const pressed = raft.lanes!.flat().find(({ firstFact }) => firstFact?.kind === 'acted' && firstFact.rule === null)!
    const authorFor = (info: RecordingInfo | null) => {
      const source = open(`#decision=${segmentId(pressed)}`, info, raft).navigator
      return momentAt(source, source.position).author
    }
    expect([null, infoOf('student', [])].map(authorFor)).toEqual(['Its student chose this.', ''])
  })

  test('say what the node had just received', () => {
    const row = changes.find(({ segment, leadership }) => leadership === 'lost' && segment.state !== null)!
    navigator.choose(row)
    const { headline, detail } = momentAt(navigator, navigator.position)
    expect(headline).toContain(`Node ${row.segment.node} stopped leading`)
    const arrival = raft.evaluation!.trace.messageOf(row.segment.firstFact!)!.endings[0]!
    expect(detail).toContain(describeFact(arrival, raft.mission))
  })
})

describe('identical faults', () => {
  const leases = runToCompletion(
    buildReplayRound(replay(playDecisionCards(missions['lease']!, { seed: 1, stage: 'guided', untilMs: 60_000 }))),
  )
  const twins = leases.observer.faults.filter(({ type }) => type === 'duplicate')
  const { lists } = open('', null, leases)
  const rows = lists.cluster.flatMap(row => (row.kind === 'fault' && row.fault.type === 'duplicate' ? row : []))

  test('share one row, which counts the messages of both', () => {
    expect(rows.map(({ label }) => label)).toEqual([expect.stringMatching(/×2$/)])
    const count = twins.reduce((sum, { fact }) => sum + leases.faultEffects.countsOf(fact).duplicated, 0)
    expect(describeListedFault(leases, rows[0]!).counts).toContain(`${count} messages`)
  })

  test('are found by the address of either', () => {
    expect(twins.map(({ fact }) => lists.find(`fault-${fact}`))).toEqual([rows[0], rows[0]])
  })
})

describe("a node's list", () => {
  test.each(['A', 'B', 'C', 'D'])('adds up to the score of %s', node => {
    const { scored, scores } = open().lists.answersOf(node)!
    const { score } = scores[0]!
    const wrong = scored!.filter(row => row.kind === 'answer' && row.decision.mistake !== null).length
    expect({ right: scored!.length - wrong, wrong }).toEqual({ right: score.moves.right, wrong: score.moves.wrong })
  })

  test('has the time in which its node was cut off', () => {
    const { navigator } = open('#node=A')
    expect(navigator.rows.flatMap(row => (row.kind === 'period' ? row.period : []))).toContainEqual({
      node: 'A',
      reason: 'cut-off',
      fromMs: 20_000,
      toMs: 32_000,
    })
  })

  test('says when a bot stood in and when the node was down', () => {
    const crash = {
      do: 'fault',
      id: 'x',
      atMs: 5_000,
      type: 'crash',
      params: { nodes: ['B'] },
      durationMs: 4_000,
    } as const
    const options = { seed: 1, durationMs: 60_000, stopsHalfway: 'absent', extraSteps: [crash] } as const
    const left = runToCompletion(buildReplayRound(replay(playDecisionCards(missions['quorum-store']!, options))))
    const { lists } = open('', null, left)
    expect(lists.periodsOf('B').map(({ period }) => period)).toEqual(
      expect.arrayContaining([
        { node: 'B', reason: 'crashed', fromMs: 5_000, toMs: 9_000 },
        expect.objectContaining({ reason: 'bot', toMs: 60_000 }),
      ]),
    )
    expect([20_000, 60_000].map(atMs => lists.playerAt('B', atMs))).toEqual([lists.playersOf('B')[0], 'bot'])
  })

  test('does not exist for a bot', () => {
    expect(open().lists.answersOf('E')).toBeNull()
  })

  test.each([
    ['anyone', false],
    ['link with names', false],
    ['link with scores', true],
    ['instructor', true],
  ] as const)('of a student is open to %s: %s', (viewer, isOpen) => {
    const { lists } = open('#node=B', infoOf(viewer, [{ node: 'B', name: null, isOwn: false }]))
    expect(lists.answersOf('B') !== null).toBe(isOpen)
  })

  test('is open to a student only for their own node', () => {
    const { lists } = open('', infoOf('student', [{ node: 'B', name: 'Bo', isOwn: true }]))
    expect(['A', 'B'].map(node => lists.answersOf(node) !== null)).toEqual([false, true])
  })
})

describe('a round of another version', () => {
  const seat = replayed.recording.header.nodes.indexOf(best.node!)
  const score = { ...evaluation.studentScore(seat)!, percent: 41 }
  const { kinds, list } = evaluation.storedAnswers(seat)!
  // The earlier version took every answer for right.
  const answers = { list, kinds: kinds.map(({ about, choice }) => ({ about, choice })) }
  const stored = { node: best.node!, name: 'Ana', isOwn: false, score }
  const earlier = runToCompletion(buildReplayRound(asEarlierRound(replayed)))

  test('lists the stored answers under the stored score', () => {
    const listed = open('', infoOf('instructor', [{ ...stored, answers }]), earlier).lists.answersOf(best.node!)!
    expect(listed.scores[0]!.score).toBe(score)
    expect(listed.scored!.map(({ atMs }) => atMs)).toEqual(list.map(([atMs]) => atMs))
    expect(listed.scored!.filter(isProblem)).toEqual([])
  })

  test("has no screen, card or blame from today's rules", () => {
    const { navigator } = open(`#node=${best.node}`, infoOf('instructor', [{ ...stored, answers }]), earlier)
    expect(momentAt(navigator, navigator.position)).toMatchObject({ screen: null, options: null, incident: null })
    expect(new Set(navigator.lists.cluster.map(nodeOf))).toEqual(new Set([null]))
  })

  test('does not take the node of a latecomer for that of a bot', () => {
    const extraInputs = [{ kind: 'seat', atMs: 10_000, seat: 1, playedBy: 'student' }] as const
    const { mission, recording } = replayed
    const settings = { ...recording.header.settings, durationMs: 20_000, playedBy: Array<'bot'>(5).fill('bot') }
    const late = asEarlierRound(replay(recordInputs(mission, 3, settings, extraInputs)))
    const { lists } = open('', null, runToCompletion(buildReplayRound(late)))
    expect(['A', 'B'].map(node => lists.answersOf(node) !== null)).toEqual([false, true])
  })

  test('counts the messages of a fault, but no requests as served', () => {
    const fault = earlier.observer.faults.find(({ type }) => type === 'partition')!
    expect(describeListedFault(round, { fault, twins: [] }).counts).toMatch(/dropped.*served/)
    expect(describeListedFault(earlier, { fault, twins: [] }).counts).toMatch(/^\d+ messages dropped\.$/)
  })

  test('lists no answers and computes no score where none were stored', () => {
    const { lists } = open('', infoOf('instructor', [stored]), earlier)
    expect(lists.answersOf(best.node!)).toEqual({
      scores: [{ player: lists.playersOf(best.node!)[0], score, elsewhereCount: 0, isPartial: false }],
      scored: null,
      unscored: [],
    })
    expect(lists.answersOf(other.node!)).toEqual({ scores: [], scored: null, unscored: [] })
  })

  test('has a row for each violated invariant of its stored facts', () => {
    const { cluster } = open('', null, earlier).lists
    expect(cluster.flatMap(row => (row.kind === 'incident' ? row.outline.violation?.invariant : []))).toEqual([
      ...new Set(replayed.violations.map(({ invariant }) => invariant)),
    ])
  })
})

describe('ReplayNavigator', () => {
  test.each([
    ['', { id: undefined, atMs: 0, showsCluster: true }],
    ['#t=25000', { id: undefined, atMs: 25_000, showsCluster: true }],
    ['#step=1', { id: best.id, node: best.node, step: 0 }],
    ['#t=25000&node=B&list=cluster', { atMs: 25_000, node: 'B', listsCluster: true, showsCluster: false }],
    [`#decision=${other.id}`, { id: other.id, node: other.node, showsCluster: false }],
    [`#incident=${other.id}`, { id: other.id, node: other.node, listsCluster: true }],
    [`#cause=${other.violation!.n}`, { id: other.id, node: other.node, listsCluster: true }],
    [`#node=${best.node}`, { id: best.id, node: best.node, listsCluster: false }],
    ['#t=999999999&node=B', { id: undefined, node: 'B', atMs: round.endMs }],
    ['#decision=0', { id: best.id, isUnknown: true }],
    ['#violation=0&node=Z', { id: best.id, isUnknown: true }],
  ])('opens "%s" paused on its moment', (fragment, expected) => {
    const { position, isLinkUnknown, clock } = open(fragment).navigator
    expect({ ...position, id: position.row?.id, isUnknown: isLinkUnknown.value }).toMatchObject({
      isUnknown: false,
      ...expected,
    })
    expect(clock.playing.value).toBe(false)
  })

  test("opens a student's replay on their own answers", () => {
    const { position } = open('', infoOf('student', [{ node: other.node!, name: null, isOwn: true }])).navigator
    expect(position).toMatchObject({ node: other.node, listsCluster: false, row: { kind: 'answer' } })
  })

  test('returns to every row from its address', () => {
    const { navigator } = open()
    for (const node of [null, 'A', 'C']) {
      navigator.chooseNode(node)
      for (const row of navigator.rows) {
        navigator.choose(row)
        expect(open(replayFragment(navigator.address)).navigator.position).toEqual(navigator.position)
      }
    }
  })

  test("goes to a fault's last second, and keeps that time for another node", () => {
    const { navigator, lists } = open()
    navigator.choose(lists.cluster.find(({ kind }) => kind === 'fault')!)
    navigator.chooseNode('D')
    expect(navigator.position).toMatchObject({ atMs: 31_000, node: 'D', row: { kind: 'fault' } })
  })

  test('goes from an unaffected node to one that a fault affects', () => {
    const { navigator, lists } = open()
    const row = lists.cluster.find(other => other.kind === 'fault')!
    navigator.chooseNode('E')
    navigator.choose({ ...row, fault: { ...row.fault, links: [['A', 'B']] } })
    expect(navigator.position.node).toBe('B')
  })

  test("shows another node's screen at the time of a mistake", () => {
    const { navigator } = open(`#decision=${best.id}`)
    navigator.chooseNode(other.node)
    expect(navigator.position).toMatchObject({ atMs: best.decision.atMs, node: other.node, row: null })
  })

  test('goes to the press within a second, or else to its start', () => {
    const { navigator } = open(`#t=0&node=${best.node}`)
    navigator.goToSecond(1_000 * Math.floor(best.decision.atMs / 1_000))
    expect(navigator.position.row?.id).toBe(best.id)
    navigator.goToSecond(1_000)
    expect(navigator.position).toMatchObject({ atMs: 1_000, row: null })
  })

  test('plays to the end on one press', () => {
    const { navigator, time } = open()
    navigator.togglePlayback()
    while (navigator.clock.playing.value) {
      time.nowMs += 1_000
      navigator.tick()
    }
    expect(navigator.position).toMatchObject({ atMs: round.endMs, showsCluster: true })
  })

  test('stops at the mistake up to which a link plays', () => {
    const { navigator, lists, time } = open('#t=0&play=1')
    time.nowMs += round.endMs
    navigator.tick()
    expect(navigator.position.row).toBe(lists.cluster.find(isProblem))
  })

  test('opens both panes at a mistake, and the overview at a fault', () => {
    const { navigator, lists } = open()
    const showsClusterAt = (kind: string): boolean => {
      navigator.choose(lists.cluster.find(row => row.kind === kind)!)
      return navigator.position.showsCluster
    }
    expect(['incident', 'fault'].map(showsClusterAt)).toEqual([false, true])
  })

  test('returns to the overview at a mistake from its address', () => {
    const { navigator } = open(`#decision=${best.id}`)
    navigator.chooseNode(null)
    expect(open(replayFragment(navigator.address)).navigator.position).toEqual(navigator.position)
  })

  test("goes from a harmless mistake in the lanes to its node's answers", () => {
    const { navigator, lists } = open()
    const row = lists.mistakes(false).find(({ kind }) => kind === 'answer')!
    navigator.chooseInLanes(row.id)
    expect(navigator.position).toMatchObject({ row, node: nodeOf(row), listsCluster: false, showsCluster: false })
  })

  test('returns from the story to the same moment', () => {
    const { navigator } = open(`#decision=${other.id}&step=3`)
    expect(navigator.position.step).toBe(2)
    navigator.showStep(null)
    expect(navigator.position).toMatchObject({ step: null, row: { id: other.id }, atMs: other.decision.atMs })
  })

  test('covers the answer again at the next moment', () => {
    const { navigator } = open('#projector=answer')
    navigator.chooseAdjacent(1)
    expect(navigator.position.isRevealed).toBe(false)
  })
})

test('the truth beside a waiting node is about the key on its board', () => {
  const { navigator } = open()
  const keys = Array.from({ length: 70 }, (_, second) => {
    const { screen, subject } = momentAt(navigator, { showsCluster: false, row: null, node: 'B', atMs: second * 1_000 })
    const { summary } = drawScreen(round.mission, screen!, COMPACT_BOARD, { isOwn: true, names: {} })
    return { subject, onBoard: /(?:replica of | )([a-z])[.:] /.exec(summary)?.[1] }
  }).filter(({ onBoard }) => onBoard !== undefined)
  expect(new Set(keys.map(({ onBoard }) => onBoard)).size).toBeGreaterThan(1)
  expect(keys.filter(({ subject, onBoard }) => subject !== onBoard)).toEqual([])
})
