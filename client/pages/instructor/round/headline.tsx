import { incidentTitle } from '#shared/describe/incident.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { SPEEDS } from '#shared/wire/messages.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { Announcer } from '../../../components/announcer.tsx'
import { findAttentionItems } from '../../../model/cluster/attention.ts'
import type { AttentionItem } from '../../../model/cluster/attention.ts'
import { texts as all } from '#text/instructor-view'
import { formatNames, formatTables } from '../class/seat-text.ts'
import { firstSentence } from '../lesson/names.ts'
import { selectedCluster, subscribeToClusters } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.attention

/** The number of characters of a rule that fit beside a second alert. */
const RULE_LENGTH_MAX = 70

/** Returns whether a seat belongs to a student who is not connected. */
export const isAway = ({ student, here }: { student: string; here: boolean }): boolean => student !== '' && !here

/** Returns whether the round has paused itself because its students are disconnected. */
const isInterrupted = ({ pauseReason, here }: SessionProps['lobby']): boolean =>
  pauseReason?.code === 'waiting-for-students' || (pauseReason?.code === 'paused-while-empty' && here === 0)

/** Returns the alerts for clusters that need the instructor's attention, most urgent first. */
export function currentAlerts({ session, lobby }: SessionProps): AttentionItem[] {
  const mission = session.round.value?.mission ?? null
  const clusters = session.classView.value?.clusters ?? []
  const awayCounts = lobby.clusters.map(
    ({ seats }) => seats.filter(seat => isAway(seat) && seat.playedBy === 'bot').length,
  )
  const wallMs = classTimeMs()
  return mission === null
    ? []
    : findAttentionItems(
        mission,
        lobby.level,
        clusters,
        session.idle.value,
        cluster => cluster.clock.at(wallMs),
        awayCounts,
        findStartPosition(mission, lobby.position),
      )
}

/**
 * Shows the most urgent alert in large type, and one more beside its advice: that of the selected cluster, or else the
 * next cluster that needs help.
 */
export function Headline({ session, lobby }: SessionProps) {
  subscribeToClusters(session)
  const mission = session.round.value?.mission ?? null
  if (mission === null) return null
  const obstacle = describeObstacle({ session, lobby })
  const [first, ...others] = obstacle === null ? currentAlerts({ session, lobby }) : []
  // The safety panel already shows the incident in the selected cluster.
  const isExplained = first?.kind === 'violation' && first.cluster === selectedCluster(session)?.cluster
  const inNeed = others.filter(({ kind }) => kind !== 'violation')
  const second = inNeed.find(({ cluster }) => cluster === selectedCluster(session)?.cluster) ?? inNeed[0]
  const botsNote = obstacle === null && second === undefined ? describeBots({ session, lobby }, mission) : null
  const { title, details } =
    first === undefined
      ? (obstacle ?? describeClassStatus({ session, lobby }))
      : {
          title: formatHeadline(first, mission),
          details: isExplained ? '' : formatAdviceWithTables(first, mission, lobby),
        }
  return (
    <section class="round-headline" aria-label={texts.label}>
      <h2>{title}</h2>
      {details !== '' && <p>{details}</p>}
      {botsNote !== null && <p>{botsNote}</p>}
      {second !== undefined && (
        <p>
          <b>{formatHeadline(second, mission)}.</b> {formatAdviceWithTables(second, mission, lobby)}
        </p>
      )}
      {/* The advice counts waiting messages and clients, so only the headlines are announced. */}
      <Announcer text={title} />
      <Announcer text={second === undefined ? '' : formatHeadline(second, mission)} />
    </section>
  )
}

/** Describes what holds up the whole class, which takes the place of all alerts. Returns null if nothing does. */
function describeObstacle({ session, lobby }: SessionProps) {
  if (isInterrupted(lobby)) return { title: texts.interrupted, details: '' }
  if (session.classView.value?.isServerOverloaded !== true) return null
  const canSlowDown = SPEEDS.some(speed => speed < lobby.speed)
  return { title: texts.overloaded, details: canSlowDown ? texts.overloadedAdvice : texts.overloadedAtLowestSpeed }
}

/**
 * Explains why a student who is alone in the selected cluster has seen no violation. A fault or a setting that breaks
 * the protocol's assumptions can cause one too, so the text does not say that it takes a mistake.
 */
function describeBots({ session, lobby }: SessionProps, mission: Mission): string | null {
  const cluster = selectedCluster(session)
  if (cluster === null || cluster.firstUnsafeMs !== null) return null
  if (lobby.clusters[cluster.cluster]?.seats.filter(({ here }) => here).length !== 1) return null
  const bots = mission.setup.secretRoles === undefined ? texts.correctBots : texts.loyalBots
  return lobby.isInTrial ? `${bots} ${texts.ownMistake}` : bots
}

/** Sums up what is not urgent: earlier violations, and single students who are idle, away or waiting. */
function describeClassStatus({ session, lobby }: SessionProps) {
  const clusters = session.classView.value?.clusters ?? []
  const violatedCount = clusters.filter(({ result }) => result.safety.causes > 0).length
  const away = lobby.clusters.flatMap(({ seats }) => seats.filter(isAway))
  const idle = session.idle.value
    .flatMap(({ cluster, seat, hasStandIn }) => (hasStandIn ? (lobby.clusters[cluster]?.seats[seat] ?? []) : []))
    .filter(({ here }) => here)
  const missingCount = away.length + idle.length + (lobby.waiting?.length ?? 0)
  const isAssumptionBroken = clusters.some(({ result }) => result.safety.brokenAssumption !== undefined)
  const safetyNote = violatedCount > 0 || isAssumptionBroken ? '' : texts.noViolation
  const studentStatus = missingCount > 0 ? texts.notPlaying({ count: missingCount }) : texts.nobody
  return {
    title: violatedCount > 0 ? texts.violatedCount({ count: violatedCount, all: clusters.length }) : studentStatus,
    details: (
      <>
        {safetyNote} {idle.length > 0 && texts.heldUp({ students: [formatNames(idle)] })}
      </>
    ),
  }
}

/** Returns a short headline with the cluster name and the reason for the alert. */
function formatHeadline(alert: AttentionItem, mission: Mission): string {
  switch (alert.kind) {
    case 'stuck':
      return texts.stuck({ cluster: alert.name, seconds: Math.round(alert.forMs / 1_000) })
    case 'awaits':
    case 'held-up':
      return texts.awaits({ cluster: alert.name })
    case 'idle':
      return texts.idle({ cluster: alert.name, count: alert.idle.length })
    case 'stood-in':
      return texts.replaced({ cluster: alert.name, count: alert.idle.length })
    case 'away':
      return texts.away({ cluster: alert.name, count: alert.count })
    case 'leaders':
      return texts.leaders({ cluster: alert.name, count: alert.leaders.length })
    case 'violation':
      return texts.violated({
        cluster: alert.name,
        invariant: invariantName(mission, alert.incident.violation?.invariant ?? ''),
      })
  }
}

/** Returns the advice, after the tables of the students whom it concerns. */
function formatAdviceWithTables(alert: AttentionItem, mission: Mission, lobby: SessionProps['lobby']): string {
  const seats = lobby.clusters[alert.cluster]?.seats ?? []
  const idleSeats = alert.idle.flatMap(({ seat }) => seats[seat] ?? [])
  const tables = formatTables(alert.kind === 'away' ? seats.filter(isAway) : idleSeats.length > 0 ? idleSeats : seats)
  const advice = formatAdvice(alert, mission, lobby)
  return tables === '' || alert.kind === 'violation' ? advice : `${tables}. ${advice}`
}

/** Returns what the instructor should say or do. */
function formatAdvice(alert: AttentionItem, mission: Mission, { level, clusters }: SessionProps['lobby']): string {
  const { name, idle } = alert
  const sum = (field: 'messages' | 'requests'): number => sumBy(idle, item => item[field])
  // Prefer student names, but use node ids when there are more than two, to save space.
  const idleNames = idle.map(
    ({ cluster, seat }) => clusters[cluster]?.seats[seat]?.[idle.length > 2 ? 'node' : 'name'] ?? '',
  )
  if (alert.kind === 'awaits' || alert.kind === 'held-up') {
    const milestones: { readonly [milestone: string]: string } = texts.milestones
    const milestoneText = milestones[alert.milestone] ?? texts.until({ milestone: alert.milestone })
    const seats = idle.flatMap(({ cluster, seat }) => clusters[cluster]?.seats[seat] ?? [])
    const seatLabels = seats.map(item => (seats.length > 2 ? item.node : `${item.name} (${item.node})`))
    return seatLabels.length === 0 ? milestoneText : `${texts.heldUp({ students: seatLabels })} ${milestoneText}`
  }
  if (alert.kind === 'idle')
    return texts.idleWho({
      nodes: idleNames,
      seconds: Math.round(Math.min(...idle.map(({ idleMs }) => idleMs)) / 1_000),
    })
  if (alert.kind === 'away') return texts.awayAdvice
  if (alert.kind === 'stood-in') return texts.stoodIn({ nodes: idleNames })
  if (alert.kind === 'leaders') return texts.leadersAdvice({ nodes: alert.leaders })
  if (alert.kind === 'violation')
    return `${incidentTitle(alert.incident, mission)}. ${texts.selectToSee({ cluster: name })}`
  const rule = mission.protocol.rules[idle.find(item => item.rule !== null)?.rule ?? '']
  const sentence = rule === undefined ? null : resolveText(rule.sentence, mission, level)
  if (sum('messages') > 0)
    return texts.suggestion({ text: texts.messagesWait({ cluster: name, count: sum('messages') }) })
  if (sum('requests') > 0)
    return texts.suggestion({ text: texts.clientsWait({ cluster: name, count: sum('requests') }) })
  if (sentence === null) return texts.suggestion({ text: texts.askForLeader({ cluster: name }) })
  // The rule's first sentence is enough to read aloud, if the headline has room for all of it.
  const first = firstSentence(sentence)
  return texts.suggestion({
    text: first.length > RULE_LENGTH_MAX ? texts.askForCard({ cluster: name }) : `${name}: ${first}`,
  })
}
