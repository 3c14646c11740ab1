import { formatList } from '#shared/i18n/format.ts'
import { saidAt } from '#shared/missions/said-at.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import type { IdleSeat } from '#shared/wire/messages.ts'
import { needsOf } from '../../../../model/cluster/attention.ts'
import type { Need } from '../../../../model/cluster/attention.ts'
import { texts as all } from '../../../../texts/cockpit.ts'
import { followTime } from '../../state/session.ts'
import type { InRound } from '../../state/session.ts'

const texts = all.attention
const SHOWN_MAX = 3

/** Returns the alerts for clusters that need the instructor's attention, most urgent first. */
export function needsNow({ session, lobby }: InRound): Need[] {
  const mission = session.mission()
  const clusters = session.classView.value?.clusters ?? []
  const away = lobby.clusters.map(
    ({ seats }) => seats.filter(seat => seat.student !== '' && !seat.here && seat.playedBy === 'bot').length,
  )
  const wallMs = performance.now()
  return mission === null
    ? []
    : needsOf(
        mission,
        lobby.level,
        clusters,
        session.idle.value,
        cluster => cluster.clock.at(wallMs),
        away,
        findPosition(mission, lobby.position),
      )
}

/** Describes what is waiting at an idle student's node, and for how long. */
export const describeIdleSeat = ({ idleMs: forMs, letters: messages, requests }: IdleSeat): string =>
  texts.idleFor(Math.round(forMs / 1_000), messages, requests)

/** Shows which clusters need the instructor's attention, why, and what to say to them. */
export function Attention({ session, lobby, onSelect }: InRound & { onSelect: (index: number) => void }) {
  followTime(session)
  const seen = session.classView.value?.clusters ?? []
  const mission = session.mission()
  const needs = needsNow({ session, lobby })
  return (
    <section class={needs.length === 0 ? 'attention is-calm' : 'attention'} aria-label={texts.label} aria-live="polite">
      {needs.length === 0 && <p>{texts.nobody}</p>}
      {needs.slice(0, SHOWN_MAX).map((need, at) => {
        const index = seen.findIndex(({ cluster }) => cluster === need.cluster)
        return (
          <button type="button" key={need.cluster} onClick={() => onSelect(index)}>
            <b>{reasonOf(need)}</b>
            <span>{mission !== null && adviceOf(need, mission, lobby)}</span>
            {at === SHOWN_MAX - 1 && needs.length > SHOWN_MAX && <small>{texts.more(needs.length - SHOWN_MAX)}</small>}
          </button>
        )
      })}
    </section>
  )
}

/** Returns a short headline with the cluster name and the reason for the alert. */
function reasonOf(need: Need): string {
  switch (need.kind) {
    case 'stuck':
      return texts.stuck(need.name, Math.round(need.forMs / 1_000))
    case 'awaits':
    case 'held-up':
      return texts.awaits(need.name)
    case 'idle':
    case 'stood-in':
      return texts.idle(need.name, need.idle.length)
    case 'away':
      return texts.away(need.name, need.count)
    case 'leaders':
      return texts.leaders(need.name, need.leaders.length)
    case 'breach':
      return texts.violation(need.name)
  }
}

/** Returns what the instructor should say or do. */
function adviceOf(need: Need, mission: Mission, { level, clusters }: InRound['lobby']): string {
  const { name, idle } = need
  const sum = (of: 'letters' | 'requests'): number => idle.reduce((total, one) => total + one[of], 0)
  // Prefer student names, but use node ids when there are more than two, to save space.
  const who = formatList(
    idle.map(({ cluster, seat }) => clusters[cluster]?.seats[seat]?.[idle.length > 2 ? 'node' : 'name'] ?? ''),
  )
  if (need.kind === 'awaits' || need.kind === 'held-up') {
    const until = texts.milestones[need.milestone] ?? texts.until(need.milestone)
    const seats = idle.flatMap(({ cluster, seat }) => clusters[cluster]?.seats[seat] ?? [])
    const named = seats.map(one => (seats.length > 2 ? one.node : `${one.name} (${one.node})`))
    return named.length === 0 ? until : `${texts.heldUp(formatList(named))} ${until}`
  }
  if (need.kind === 'idle')
    return texts.idleWho(who, Math.round(Math.max(...idle.map(({ idleMs: forMs }) => forMs)) / 1_000))
  if (need.kind === 'away') return texts.awayAdvice
  if (need.kind === 'stood-in') return texts.stoodIn(who)
  if (need.kind === 'leaders') return texts.leadersAdvice(formatList(need.leaders))
  if (need.kind === 'breach') return mission.invariants[need.violation.invariant]?.sentence(need.violation.values) ?? ''
  const rule = mission.rules[idle.find(one => one.rule !== null)?.rule ?? '']
  const sentence = rule === undefined ? null : saidAt(rule.sentence, mission, level)
  if (sum('letters') > 0) return texts.suggestion(texts.lookLeft(name, sum('letters')))
  if (sum('requests') > 0) return texts.suggestion(texts.lookRight(name, sum('requests')))
  // The rule's first sentence is enough to read aloud.
  return texts.suggestion(
    sentence === null ? texts.whoStands(name) : `${name}: ${/^.*?[.!?](?=\s|$)/.exec(sentence)?.[0] ?? sentence}`,
  )
}
