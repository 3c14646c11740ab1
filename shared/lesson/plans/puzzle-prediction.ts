// The question of a lesson's puzzle step. It asks for one label of the rematch's diagram that differs from the winning
// run: a client's reply, or a node's state. Every option is such a label, and is stored as the place where it is drawn,
// so that each page reads it in its own language. This module loads all puzzles, so import it on demand.

import { texts } from '#text/puzzle-step'
import { texts as kitTexts } from '#text/puzzles/kit'
import type { ShownAttack } from '../../classroom/questions/question.ts'
import type { Game } from '../../puzzles/game.ts'
import { encodeMove, isNodeMove } from '../../puzzles/moves.ts'
import type { Attack } from '../../puzzles/moves.ts'
import { drawAttack } from '../../puzzles/picture.ts'
import type { AttackPicture } from '../../puzzles/picture.ts'
import { formatPuzzleText } from '../../puzzles/puzzle.ts'
import type { Condition } from '../../puzzles/puzzle.ts'
import { AttackedSimulation, END_MARGIN_MS, OVERTIME_MS, decodeOffered, replyTo, runAttack } from '../../puzzles/run.ts'
import { drawBetween } from '../../sim/engine/random.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Seed, SimMs } from '../../sim/model/types.ts'
import type { DiagramView, RequestBar, SequenceDiagram } from '../../sim/model/view/sequence.ts'
import { loadPuzzleGames, rematchOf, weakenAttack } from './puzzle-rematch.ts'
import type { PuzzleGames } from './puzzle-rematch.ts'
import type { Prediction } from './puzzle-step.ts'

const OPTION_COUNT_MAX = 3
const RUN_NAMES = ['won', 'rematch', 'unattacked'] as const

type RunName = (typeof RUN_NAMES)[number]
/** `game` has the rules of the rematch, which the unattacked run shares. */
type Runs = Record<RunName, AttackPicture> & { game: Game }
type Subject = NonNullable<ShownAttack['subject']>

/** Returns the row of the diagram that a condition is about: a client's number, or a node's id. */
const rowOf = (condition: Condition): string => ('client' in condition ? `${condition.client + 1}` : condition.node)

const barOf = ({ diagram }: AttackPicture, row: string) => diagram.requests.find(({ client }) => `${client}` === row)

const statesOf = ({ diagram }: AttackPicture, row: string) =>
  diagram.lanes.find(({ node }) => node === row)?.states ?? []

const stateAt = (picture: AttackPicture, row: string, atMs: SimMs) =>
  statesOf(picture, row).findLast(({ fromMs }) => fromMs <= atMs)

/** Returns the reply or the state in a row, by default at the end. Null for a client who has no reply yet. */
function labelAt(picture: AttackPicture, row: string, atMs = Infinity): string | null {
  const bar = barOf(picture, row)
  if (bar !== undefined) return bar.toMs <= atMs ? bar.reply : null
  return stateAt(picture, row, atMs)?.label || kitTexts.nodeIsDown
}

/** Returns the code of an option, such as `won 2` or `rematch C 19000`. */
const encodeOption = (run: RunName, row: string, atMs?: SimMs): string => [run, row, atMs].join(' ').trim()

function readOption(runs: Runs, code: string): string {
  const [name, row = '', atMs = Infinity] = code.split(' ')
  const run = RUN_NAMES.find(known => known === name) ?? fail(`the option "${code}" is malformed`)
  return labelAt(runs[run], row, Number(atMs)) ?? texts.noReply
}

/** Draws a run until `minMs`, and on to any later reply in the goal, so that "no reply" does not mean "not yet". */
function drawWithLateReplies(game: Game, attack: Attack, minMs: SimMs): AttackPicture {
  const { setup } = game.puzzle
  const run = runAttack(game, attack)
  const { facts } = new AttackedSimulation(game, attack).runUntil(setup.durationMs + OVERTIME_MS)
  const lateMs = setup.conditions
    .flatMap(condition => ('client' in condition ? (replyTo(facts, condition.client)?.atMs ?? []) : []))
    .filter(atMs => atMs > run.endMs)
  return drawAttack(game, attack, Math.max(minMs, ...lateMs.map(atMs => atMs + END_MARGIN_MS)))
}

function drawRuns(games: PuzzleGames, shown: ShownAttack): Runs {
  const { game, attack } = rematchOf(games, shown)
  const won = drawAttack(games.original, decodeOffered(games.original, shown.attack))
  return { game, won, rematch: drawWithLateReplies(game, attack, won.run.endMs), unattacked: drawAttack(game, []) }
}

const nextSecond = (atMs: SimMs): SimMs => atMs - (atMs % 1_000) + 1_000

/** Returns the instants at which to ask about a condition, the clearest first. Undefined means the end. */
function instantsOf({ game, won, rematch }: Runs, condition: Condition, index: number): (SimMs | undefined)[] {
  const row = rowOf(condition)
  if ('client' in condition) {
    const firstReplyMs = Math.min(...[won, rematch].flatMap(picture => barOf(picture, row)?.toMs ?? []))
    const deadlineMs = game.puzzle.setup.requests[condition.before ?? -1]?.atMs
    return [undefined, deadlineMs ?? nextSecond(firstReplyMs), firstReplyMs]
  }
  if (condition.atEnd) return [rematch.run.endMs]
  const metMs = won.run.metAtMs[index] ?? won.run.endMs
  // At the instant of a change, two states would be right.
  const isSteady = (atMs: SimMs): boolean =>
    atMs <= rematch.run.endMs &&
    labelAt(won, row, atMs) === labelAt(won, row, metMs) &&
    statesOf(rematch, row).every(({ fromMs }) => fromMs !== atMs)
  return [...[won.run.endMs, nextSecond(metMs), nextSecond(metMs + 1_000)].filter(isSteady), metMs]
}

/** Chooses a condition that the rematch fails with another label. The last one of a goal is usually the harm. */
function chooseSubject(runs: Runs): { subject: Subject; row: string } {
  const candidates = runs.game.puzzle.setup.conditions
    .map((condition, index) =>
      instantsOf(runs, condition, index).map(atMs => ({
        subject: { condition: index, ...(atMs !== undefined && { atMs }) },
        row: rowOf(condition),
      })),
    )
    .filter((_, index) => runs.rematch.run.metAtMs[index] === null)
    .toReversed()
    .flat()
  const changed = candidates.find(
    ({ row, subject: { atMs } }) => labelAt(runs.won, row, atMs) !== labelAt(runs.rematch, row, atMs),
  )
  return changed ?? candidates[0] ?? fail('a rematch is never won')
}

/** Returns the codes of further labels that a row could plausibly show, the most tempting first. */
function listDistractors({ game, rematch, unattacked }: Runs, row: string, atMs: SimMs = 0): string[] {
  const { requests } = game.puzzle.setup
  const asked = requests[Number(row) - 1]
  if (asked !== undefined)
    return [
      encodeOption('rematch', row, -1),
      ...requests.flatMap(({ operation }, index) =>
        operation.kind === asked.operation.kind ? encodeOption('rematch', `${index + 1}`) : [],
      ),
    ]
  const nearestStates = (run: RunName, picture: AttackPicture): string[] =>
    statesOf(picture, row)
      .toSorted((a, b) => Math.abs(a.fromMs - atMs) - Math.abs(b.fromMs - atMs))
      .map(({ fromMs }) => encodeOption(run, row, fromMs))
  return [...nearestStates('rematch', rematch), ...nearestStates('unattacked', unattacked)]
}

/** Builds the question about a winning attack that has no needless move. `seed` shuffles the options. */
export function createPrediction(games: PuzzleGames, attack: readonly string[], seed: Seed): Prediction {
  const { original, patched } = games
  const shown: ShownAttack = { id: original.puzzle.id, attack }
  if (runAttack(patched, decodeOffered(patched, attack)).isWon)
    shown.weakened = weakenAttack(original, decodeOffered(original, attack)).map(encodeMove)
  const runs = drawRuns(games, shown)
  const { subject, row } = chooseSubject(runs)
  const read = (code: string): string => readOption(runs, code)
  const right = encodeOption('rematch', row, subject.atMs)
  // The right answer in another order, such as "keys 2,1" for "keys 1,2", would be right too.
  const wordsOf = (code: string): string => read(code).split(/[ ,]/).toSorted().join()
  const distractors = [
    encodeOption('unattacked', row, subject.atMs),
    ...listDistractors(runs, row, subject.atMs),
  ].filter(code => wordsOf(code) !== wordsOf(right))
  const rankOf = (code: string): number => drawBetween(seed, code, 0, 0, 0, 999)
  const options = [right, encodeOption('won', row, subject.atMs), ...distractors]
    .filter((code, index, all) => all.findIndex(other => read(other) === read(code)) === index)
    .slice(0, OPTION_COUNT_MAX)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
  return { puzzle: { ...shown, subject }, options, right: { option: options.indexOf(right), why: '' } }
}

/** Leaves out the tags of the goal. A part of it that is still met would look like a success of the attack. */
const withoutGoal = (diagram: SequenceDiagram): SequenceDiagram => ({
  ...diagram,
  requests: diagram.requests.map(({ wanted: _wanted, ...bar }) => bar),
  marks: [],
})

/**
 * Covers all that happens after the last move and the first messages, or from `decidedMs` on if that is earlier. A
 * fault can start before anything is sent, and would alone leave the diagram empty.
 */
function coverFuture({ run, diagram }: AttackPicture, decidedMs: SimMs): DiagramView {
  const movesMs = run.attack.map(move => {
    if (isNodeMove(move)) return move.atMs
    const arrow = diagram.messages.find(({ id }) => id === move.message)
    return (arrow?.fate === 'lost' ? arrow.endMs : arrow?.sentMs) ?? 0
  })
  const firstSentMs = Math.min(...diagram.messages.map(({ sentMs }) => sentMs))
  const firstEndsMs = diagram.messages.flatMap(({ sentMs, endMs }) => (sentMs === firstSentMs ? endMs : []))
  const untilMs = Math.max(0, Math.min(Math.max(...movesMs, ...firstEndsMs), decidedMs - 1))
  // A bar names the node that will answer it.
  const asPending = ({ firstNode, ...bar }: RequestBar): RequestBar => ({
    ...bar,
    node: firstNode ?? bar.node,
    reply: null,
    redirects: [],
  })
  const plain = withoutGoal(diagram)
  const requests = plain.requests.map(bar => (bar.toMs > untilMs ? asPending(bar) : bar))
  return { diagram: { ...plain, requests }, untilMs, focus: [], covered: [] }
}

/** A prediction in the page's language. */
export interface DescribedPrediction {
  text: string
  options: readonly string[]
  /** What the rematch shows, and what the winning run showed instead. */
  result: string
  covered: DiagramView
  /** The whole rematch, in which the answer is marked. */
  uncovered: SequenceDiagram
}

/** Words a vote of version 1.1, which asked which conditions fail. Its options are `none`, `only-N` and `several`. */
function describeGoalVote({ rematch }: Runs, codes: readonly string[]): DescribedPrediction {
  const t = texts.goalVote
  const count = rematch.ticks.length
  const options = codes.map(code => {
    const condition = rematch.ticks.find((_, index) => `only-${index}` === code)?.text
    return condition === undefined ? t[code === 'none' ? 'none' : 'several']({ count }) : t.only({ condition, count })
  })
  const result = rematch.ticks.flatMap(tick => (tick.isMet ? [] : t.failed(tick))).join(' ')
  return { text: t.question({ count }), options, result, covered: coverFuture(rematch, 0), uncovered: rematch.diagram }
}

/** Puts a stored prediction into words and pictures. `codes` are its options. */
export function describePrediction(
  games: PuzzleGames,
  shown: ShownAttack,
  codes: readonly string[],
): DescribedPrediction {
  const runs = drawRuns(games, shown)
  const { game, won, rematch } = runs
  const { subject } = shown
  const condition = subject && game.puzzle.setup.conditions[subject.condition]
  if (subject === undefined || condition === undefined) return describeGoalVote(runs, codes)
  const row = rowOf(condition)
  const bar = barOf(rematch, row)
  const atMs = subject.atMs ?? bar?.toMs ?? 0
  const quote = (picture: AttackPicture): string => {
    const label = labelAt(picture, row, subject.atMs)
    return label === null ? texts.noReply : texts.quote({ label })
  }
  const kind = bar === undefined ? 'state' : subject.atMs === undefined ? 'reply' : 'replyBy'
  const values = { row, atMs, request: bar?.label ?? '', now: quote(rematch), before: quote(won) }
  const ownQuestion = kind === 'replyBy' ? undefined : condition.question
  const decidedMs = bar?.toMs ?? Math.max(...[won, rematch].map(picture => stateAt(picture, row, atMs)?.fromMs ?? 0))
  const mark = { id: 'answer', kind: 'correct', node: bar?.node ?? row, atMs, label: texts.answer } as const
  return {
    text: ownQuestion ? formatPuzzleText(game.puzzle, ownQuestion, { atMs }) : texts.questions[kind](values),
    options: codes.map(code => readOption(runs, code)),
    result: texts.results[kind](values),
    // A lengthened axis would betray a late reply.
    covered: coverFuture(bar ? drawAttack(game, rematch.run.attack) : rematch, Math.min(decidedMs, atMs)),
    uncovered: { ...withoutGoal(rematch.diagram), marks: [mark] },
  }
}

/** Loads the puzzle of a prediction, and resolves to its question and options in words. */
export async function loadBallot(
  shown: ShownAttack,
  codes: readonly string[],
): Promise<Pick<DescribedPrediction, 'text' | 'options'>> {
  const games = await loadPuzzleGames(shown.id)
  if (games === null) return { text: texts.unknown, options: codes }
  const { text, options } = describePrediction(games, shown, codes)
  return { text, options }
}
