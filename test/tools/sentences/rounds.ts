// Prints what a class reads after a messy round, with the facts beside it: its story, two opening debriefs and the
// rows of its faults. Each text has a number, so that a reader can give a verdict on it.

import { panelTitleOf } from '#shared/review/debrief/describe-review.ts'
import { describeContributingMistake, describeExposure, describeIncident } from '#shared/describe/incident.ts'
import { withOwnNode } from '#shared/describe/own-node.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { recordingEndMs } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeIsolation, isolationsAt } from '#shared/review/debrief/isolation.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import type { MarkedOption } from '#shared/review/moments/marked-options.ts'
import { groundTruthOf } from '#shared/review/moments/truth.ts'
import type { AnalysedRound } from '#shared/review/story/class-stories.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { Story } from '#shared/review/story/story.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, Self, SimMs } from '#shared/sim/model/types.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import type { SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { texts as incidentText } from '#text/incident'
import { texts as debriefText } from '#text/student-debrief'
import { playMessyRound } from '../../shared/review/story/messy-round.ts'
import { printStory } from '../../shared/review/story/print-story.ts'
import { findProjectedStory } from '../../shared/review/story/story-source.ts'
import { countDuring, endOf, factsOf } from '../../shared/review/truth/bare-round.ts'
import type { BareRound } from '../../shared/review/truth/bare-round.ts'
import { debriefsOf, faultRowsOf, replayOf, showReview } from '../../shared/review/truth/screens.ts'
import type { FaultRow } from '../../shared/review/truth/screens.ts'
import { compact, faultNameOf, LEGEND, linesOf, printAround, printLine, time } from './facts.ts'
import type { Focus, Line } from './facts.ts'

/** How many characters each kind of evidence gets. Key facts are printed in any case. */
const BUDGETS = { story: 2_000, fork: 1_000, debrief: 1_200, ownState: 600, otherState: 300, harms: 6 }
const FIELD_LENGTH_MIN = 80
/** How long before a reviewed decision the facts count as near. */
const LEAD_MS = 5_000

interface Round extends BareRound, AnalysedRound {
  lines: readonly Line[]
}

const indent = (lines: readonly string[]): string[] => lines.map(line => `  ${line}`)

function printFault({ facts, recording }: Round, start: FactOf<'fault-started'>): string {
  const { type, params, nodes, links } = start
  const { length } = recording.header.nodes
  const where =
    links.length === length * (length - 1) ? 'all links' : [...nodes, ...links.map(link => link.join('>'))].join(' ')
  const interval = `${time(start.atMs)}-${time(endOf(facts, start).atMs)}`
  return `${faultNameOf(facts, start.n)} ${interval} ${type} ${compact(params)} on ${where}`
}

/** Prints the first harms of each kind with their values, and the times of the rest. */
function printHarms({ lines }: Round): string[] {
  const kindOf = ({ facts: [fact] }: Line): string =>
    fact?.kind === 'violated' ? `violation ${fact.invariant}` : fact?.kind === 'complained' ? fact.complaint.code : ''
  const groups = groupBy(lines.filter(kindOf), kindOf)
  const countMax = Math.ceil(BUDGETS.harms / groups.size)
  return [...groups.values()].flatMap(group => {
    const rest = group.slice(countMax).map(({ facts }) => time(facts[0]!.atMs))
    return [...group.slice(0, countMax).map(printLine), ...(rest.length > 0 ? [`  also at ${rest.join(' ')}`] : [])]
  })
}

function printMistakes({ results: { quality } }: Round): string[] {
  const wrong = [...quality.decisions(), ...quality.excusedMistakes()].filter(({ mistake }) => mistake !== null)
  const groups = groupBy(
    wrong.toSorted((a, b) => a.atMs - b.atMs),
    ({ kind, mistake }) => `${mistake?.code} (${mistake?.severity}${kind === 'late' ? ', card overdue' : ''})`,
  )
  return [...groups].map(
    ([name, all]) => `${name}: ${all.map(({ node, atMs }) => `${node} ${formatClock(atMs, 'm:ss')}`).join(', ')}`,
  )
}

const ALWAYS_NEAR: readonly FactKind[] = ['crashed', 'restarted', 'paused', 'resumed', 'clock-changed', 'secret-roles']

/** Returns how little a line has to do with a node and a subject. Timers and automatic actions matter least. */
function remotenessFor({ mission }: Round, node: NodeId | null, subject: string | null) {
  return ({ facts }: Line): number => {
    const fact = facts[0]!
    if (ALWAYS_NEAR.includes(fact.kind)) return 0.1
    const operation = 'operation' in fact ? fact.operation : undefined
    const message = 'body' in fact ? fact.body : undefined
    const own =
      message && fact.node === subject
        ? subject
        : (mission.scoring.subjectOf?.({ fact, mistake: null, operation, message }) ?? null)
    const bySubject = subject === null || own === null ? 1 : own === subject ? 0.25 : 8
    const isRoutine = fact.kind === 'timer' || (fact.kind === 'acted' && fact.rule !== null)
    const isOwn = facts.some(other => other.node === node || ('to' in other && other.to === node))
    return bySubject * (isOwn ? 1 : 2.5) * (isRoutine ? 4 : operation && own === subject ? 0.3 : 1)
  }
}

const factsOfIncident = (incident: Incident | null): number[] =>
  [
    incident?.decision.n,
    incident?.violation?.n,
    incident?.complaint?.n,
    ...(incident?.violation?.because.slice(-8) ?? []),
    incident?.fault && 'message' in incident.fault ? incident.fault.message.n : undefined,
    incident?.related[0]?.fact,
  ].filter(n => n !== undefined)

function focusOn(round: Round, { incident, decision }: Story, diagram: SequenceDiagram, keys: number[]): Focus {
  const isDrawn = (fact: Fact): boolean =>
    fact.kind === 'sent'
      ? diagram.messages.some(({ from, to, sentMs }) => from === fact.node && to === fact.to && sentMs === fact.atMs)
      : (fact.kind === 'asked' || fact.kind === 'requested') &&
        diagram.requests.some(({ client, fromMs }) => client === fact.client + 1 && fromMs === fact.atMs)
  const remotenessOf = remotenessFor(round, decision.node, incident?.subject ?? null)
  return {
    ...diagram,
    isKey: fact => keys.includes(fact.n),
    remotenessOf: line => (line.facts.some(isDrawn) ? 0.01 : remotenessOf(line)),
  }
}

async function printStoryOf(round: Round): Promise<string[]> {
  const { mission, recording, results } = round
  const forks: (readonly Fact[])[] = []
  const describeAlternative: Mission['story']['describeAlternative'] = (incident, fork, firstChanged) => {
    forks.push(fork)
    return mission.story.describeAlternative(incident, fork, firstChanged)
  }
  const observed = { ...mission, story: { ...mission.story, describeAlternative } }
  const projected = await findProjectedStory(mission, [round])
  const options = projected?.incident
    ? { results, incident: results.incidents.find(projected.incident.id) }
    : { results }
  const story = runToCompletion(buildStoryInSteps(observed, recording, options)) ?? fail('the round has no story')
  const { incident, decision, steps } = story
  const focus = focusOn(round, story, steps[0]!.diagram, [decision.n, ...factsOfIncident(incident)])
  const whatIf = steps.find(({ kind }) => kind === 'what-if')
  const fork = whatIf && forks.at(-1)
  const forkHarms = factsOf(fork ?? [], 'violated', 'complained').filter(({ atMs }) => atMs >= decision.atMs)
  const forkKeys = forkHarms.slice(0, BUDGETS.harms / 2).map(({ n }) => n)
  return [
    ...printStory(story),
    `FACTS${incident?.mistake ? ` (the judge's mistake: ${compact(incident.mistake)})` : ''}`,
    ...indent(printAround(round.lines, focus, BUDGETS.story)),
    ...(whatIf && fork
      ? [
          `FACTS OF THE WHAT-IF, a rerun until ${time(fork.at(-1)!.atMs)} with ${forkHarms.length} further harms`,
          ...indent(
            printAround(
              linesOf(fork).filter(({ facts }) => facts.some(({ atMs }) => atMs >= decision.atMs - 1)),
              focusOn(round, story, whatIf.diagram, forkKeys),
              BUDGETS.fork,
            ),
          ),
        ]
      : []),
  ]
}

function printOption({ label, note, pressed, right, isAllowed }: MarkedOption): string {
  const marks = [
    pressed && `pressed ${pressed.detail}: ${pressed.mistake?.severity ?? 'right'}`.replace(' :', ':'),
    right && `right ${right.detail}`.trim(),
    !pressed && !right && isAllowed && 'allowed',
  ].filter(Boolean)
  return `[${[label, note].filter(Boolean).join(', ')}]${marks.length > 0 ? ` (${marks.join('; ')})` : ''}`
}

/** Returns the lines below the review on which a debrief opens, as `ReviewNotes` has them. */
function notesOf(mission: Mission, debrief: Debrief, review: Review): string[] {
  const { brokenAssumption, isolations } = debrief
  const { incident } = review.getMoment()
  const fault = incident?.fault ?? review.getMissedMessage()
  const related = incident && describeContributingMistake(incident, mission, debrief.classmateNodes)
  const excused = brokenAssumption && describeIncident(brokenAssumption, mission)
  const aside = describeIsolation(mission, isolationsAt(isolations, review.atMs))
  return [
    fault && `${debriefText.notes.fault(fault)} ${describeExposure(fault, mission)}`,
    related && `${incidentText.related(related)} ${related.sentence}`,
    excused && [review.kind !== 'broken-assumption' && excused.harm?.sentence, excused.decision?.sentence],
    aside && [incidentText.aside, aside],
  ].flatMap(note => (note ? [note].flat().filter(Boolean).join(' ') : []))
}

/** Returns a state without its empty fields and, where it has an entry for the subject, without the other entries. */
function narrow(value: unknown, subject: string | null): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const items = value.filter(item => item instanceof Object && String(Object.values(item)[0]) === subject)
    return items.length > 0 && items.length < value.length ? [...items, '...'] : value
  }
  const entries = Object.entries(value).filter(([, field]) => !['[]', '{}'].includes(compact(field)))
  const own = entries.filter(([name, field]) => name === subject && field instanceof Object)
  return Object.fromEntries((own.length > 0 ? own : entries).map(([name, field]) => [name, narrow(field, subject)]))
}

const fieldsOf = ({ clockMs, disk, memory }: Self, subject: string | null): string[] =>
  [{ clockMs }, disk, memory]
    .flatMap(part => Object.entries(narrow(part, subject) ?? {}))
    .map(([name, value]) => `${name}:${compact(value)}`)

/** Prints a node's state in about `charactersMax`. The longest fields lose their middle first. */
function printState(fields: readonly string[], charactersMax: number): string {
  const printUpTo = (max: number): string =>
    fields.map(text => (text.length > max ? `${text.slice(0, max / 2)}...${text.slice(-max / 2)}` : text)).join(' ')
  let max = charactersMax
  while (max > FIELD_LENGTH_MIN && printUpTo(max).length > charactersMax) max -= 10
  return printUpTo(max)
}

function printTruth(
  { nodes, link }: GlobalState,
  subject: string | null,
  budgetOf: (node: NodeId | null) => number,
): string[] {
  const ids = nodes.map(({ self }) => self.id)
  const blocked = ids.flatMap(from => ids.flatMap(to => (link(from, to) === 'open' ? [] : { from, to })))
  const links = groupBy(blocked, ({ from, to }) => (link(from, to) === 'cut' ? 'cut' : 'holding a message'))
  const fields = nodes.map(({ self }) => fieldsOf(self, subject))
  const common = fields[0]!.filter(field => fields.every(other => other.includes(field)))
  return [
    ...(common.length > 0 ? [`all: ${printState(common, budgetOf(null))}`] : []),
    ...nodes.map(({ self: { id, role, secretRole }, state }, seat) => {
      const own = fields[seat]!.filter(field => !common.includes(field))
      return [id, role, secretRole, state, printState(own, budgetOf(id))].filter(Boolean).join(' ')
    }),
    ...[...links].map(([how, all]) => `links ${how}: ${all.map(({ from, to }) => `${from}>${to}`).join(' ')}`),
    ...(blocked.length === 0 ? ['all links open'] : []),
  ]
}

function printDebrief(round: Round, debrief: Debrief, review: Review): string[] {
  const { mission } = round
  const { node } = debrief
  const { fact, screen, options, incident, decision, explanation, headline } = showReview(mission, node, review)
  const { situation, isUnguided } = screen
  const card = situation && (isUnguided ? [situation.subject ?? situation.facts] : [situation.facts, situation.rule])
  const titleOf = (panel: 'saw' | 'truth' | 'advice'): string => panelTitleOf(panel, review, explanation)
  const keys = [fact.n, ...factsOfIncident(incident)]
  const focus: Focus = {
    fromMs: review.atMs - LEAD_MS,
    toMs: review.atMs,
    isKey: ({ n }) => keys.includes(n),
    remotenessOf: remotenessFor(round, node, decision.subject ?? null),
  }
  return [
    ...indent([
      `${debriefText.decisionAt({ ...headline, time: formatClock(headline.atMs, 'm:ss') })} ${headline.outcome}`,
      ...(card ? [`Card: ${card.join(' / ')} ${options.map(printOption).join(' ')}`] : []),
      `${titleOf('saw')}: ${explanation.saw}`,
      ...(['truth', 'advice'] as const).map(panel => `${titleOf(panel)}: ${explanation[panel].caption}`),
      ...withOwnNode(node, () => notesOf(mission, debrief, review)),
    ]),
    `STATE just before ${time(review.atMs)} (the judge's mistake: ${compact(decision.mistake ?? 'none')})`,
    ...indent(
      printTruth(decision.truth, decision.subject ?? null, id => BUDGETS[id === node ? 'ownState' : 'otherState']),
    ),
    'FACTS',
    ...indent(printAround(round.lines, focus, BUDGETS.debrief)),
  ]
}

function printRow(round: Round, { start: n, label, text }: FaultRow, incidents: readonly Incident[]): string[] {
  const start = factsOf(round.facts, 'fault-started').find(fact => fact.n === n)!
  const counts = Object.entries(countDuring(round, start)).filter(([, count]) => String(count || '') !== '')
  const harms = incidents
    .filter(({ fault }) => fault?.start?.n === n)
    .map(incident => {
      const { fault, decision, harm } = describeIncident(incident, round.mission)
      return [fault, decision, harm].flatMap(part => (part ? `${time(part.atMs)} ${part.sentence}` : [])).join(' ')
    })
  return [
    `"${label}" ${text}`,
    `  ${faultNameOf(round.facts, n)} counted: ${compact(Object.fromEntries(counts))}`,
    ...harms.slice(0, 2).map(harm => `  traced to it (of ${harms.length}): ${harm}`),
  ]
}

async function printRound(round: Round, seed: number): Promise<string[]> {
  const { mission, recording, facts } = round
  const { nodes, settings } = recording.header
  const name = `${mission.id}/${seed}`
  const everyDebrief = debriefsOf(mission, recording)
  const debriefs = everyDebrief.filter(({ firstReview }) => firstReview !== null)
  const chosen = new Set([0, 1].flatMap(offset => debriefs[(seed + offset) % debriefs.length] ?? []))
  const replayed = replayOf(mission, recording)
  const { incidents } = replayed.evaluation!
  const harmful = [...incidents.ranked(({ violation, complaint }) => violation !== null || complaint !== null)]
  const { timings, roles } = debriefs[0]?.firstReview?.getMoment().screen.self ?? {}
  return [
    `\n===== ${name}: ${settings.stage}, nodes ${nodes.join('')} ${compact({ ...roles, ...timings })}`,
    'FAULTS',
    ...indent(factsOf(facts, 'fault-started').map(start => printFault(round, start))),
    'VIOLATIONS AND COMPLAINTS',
    ...indent(printHarms(round)),
    'WRONG MOVES',
    ...indent(printMistakes(round)),
    `\n--- TEXT ${name}/story. Lines with "|" describe its picture.`,
    ...(await printStoryOf(round)),
    ...[...chosen].flatMap(debrief => [
      `\n--- TEXT ${name}/debrief-${debrief.node}, read by the student at ${debrief.node}`,
      ...printDebrief(round, debrief, debrief.firstReview!),
    ]),
    ...everyDebrief.flatMap(({ node, contributions }) =>
      contributions.map(({ atMs, describe }) => `--- TEXT ${name}/needed-${node}, ${formatClock(atMs)}: ${describe()}`),
    ),
    '',
    ...faultRowsOf(replayed).flatMap(row => {
      const [text, ...evidence] = printRow(round, row, harmful)
      return [`--- TEXT ${name}/row-${faultNameOf(facts, row.start)}: ${text}`, ...evidence]
    }),
  ]
}

/** Prints all facts of an interval, and the whole state at its end. */
function printInterval({ mission, recording, lines }: Round, [fromMs = 0, toMs = fromMs]: readonly SimMs[]): string[] {
  const sim = new ReplaySeeker({ mission, recording, endMs: recordingEndMs(recording) }).seek(toMs)
  return [
    ...lines.filter(({ facts }) => facts.some(({ atMs }) => atMs >= fromMs && atMs <= toMs)).map(printLine),
    `STATE at ${time(toMs)}`,
    ...indent(printTruth(groundTruthOf(sim), null, () => Infinity)),
  ]
}

const ROW_LEGEND = `Under a fault's row, "lost", "held" and "duplicated" count the messages whose facts cite it,
"slowed" those with added latency, and "stuck" those that waited at its node. The other counts cover the time in which
it ran. Zeros are omitted.
A STATE omits empty fields, other keys and the middle of long fields. For all facts of an interval, and the whole state
at its end: npm run sentences -- TOPIC --rounds SEED --between 1:30-1:45`

/**
 * Yields the text of each messy round of a mission, or of all missions. With `between`, it yields all facts of that
 * interval instead.
 */
export async function* printRounds(
  missionId: string | undefined,
  seeds: readonly number[],
  between?: readonly SimMs[],
): AsyncGenerator<string> {
  const ids = Object.keys(missionRegistry)
  yield `${LEGEND}\n${ROW_LEGEND}`
  for (const id of missionId === undefined ? ids : [missionId]) {
    const mission = (await missionRegistry[id]?.load()) ?? fail(`expected one of ${ids.join(', ')}`)
    for (const seed of seeds) {
      const played = playMessyRound(mission, seed)
      const { facts } = played.results.trace
      const round = { ...played, mission, facts, lines: linesOf(facts) }
      yield (between ? printInterval(round, between) : await printRound(round, seed)).join('\n')
    }
  }
}
