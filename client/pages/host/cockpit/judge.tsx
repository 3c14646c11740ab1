import { useEffect, useRef, useState } from 'preact/hooks'
import { ViolationItem, Lamp } from '../../../components/index.ts'
import type { FeedItem, Lamp as LampSeen, ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { isTried, standingText } from '../../../model/cluster/standing-words.ts'
import { play } from '../../../sound/index.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { Runbook } from '../lesson/runbook-panel.tsx'
import { followFacts, followTime } from '../state/session.ts'
import type { InRound, Session } from '../state/session.ts'
import { Witness, witnessOf } from './witness.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.judge
/** Maximum number of violations shown at once. The heading has the total, and the debrief lists more. */
const FEED_ITEMS_MAX = 8

/**
 * Side panel with the invariant statuses of the selected cluster, the violations of all clusters with their witnesses,
 * and the current runbook entry.
 */
export function Judge({ session, lobby, cluster }: InRound & { cluster: ClusterSeen | null }) {
  const seen = session.classView.value
  followFacts(session)
  const [shown, setShown] = useState<FeedItem | null>(null)
  const place = useRef<HTMLElement>(null)
  const feed = seen?.feed(FEED_ITEMS_MAX) ?? []
  const total = seen?.clusters.reduce((sum, one) => sum + one.score().violations, 0) ?? 0
  const heard = useRef(total)
  useEffect(() => {
    if (total > heard.current) play('glass')
    heard.current = total
  }, [total])
  const open = (item: FeedItem): void => {
    const index = seen?.clusters.findIndex(one => one.cluster === item.cluster) ?? -1
    if (index >= 0) session.selected.value = index
    setShown(item)
  }
  const close = (): void => {
    const key = shown === null ? '' : keyOf(shown)
    setShown(null)
    requestAnimationFrame(() => place.current?.querySelector<HTMLElement>(`[data-breach="${key}"] button`)?.focus())
  }
  return (
    <section class="cockpit-judge" aria-label={texts.label} ref={place}>
      <div class="judge-behind" inert={shown !== null}>
        <h2 class="panel-head">
          {texts.on(cluster?.name ?? '')}
          <span>{texts.lit}</span>
        </h2>
        {cluster !== null && <Lamps session={session} cluster={cluster} />}
        <div class="feed" aria-live="polite">
          <h2 class="panel-head">
            {texts.feed}
            <span>{total === 0 ? texts.feedAll : texts.feedOf(total)}</span>
          </h2>
          {feed.length === 0 && <p class="quiet">{isTried(seen?.clusters ?? []) ? texts.empty : texts.untried}</p>}
          {feed.map(item => {
            const facts = witnessOf(session, item).length
            return (
              <div key={keyOf(item)} data-breach={keyOf(item)}>
                <ViolationItem
                  invariant={item.invariant}
                  severity={texts.severities[item.severity]}
                  time={`${item.clusterName} ${formatClock(item.atMs)}`}
                  sentence={item.sentence}
                  {...(facts === 0 ? {} : { witnessLabel: texts.witness(facts), onWitness: () => open(item) })}
                />
              </div>
            )
          })}
        </div>
        <Runbook session={session} lobby={lobby} cluster={cluster} />
      </div>
      {shown !== null && <Witness key={keyOf(shown)} session={session} item={shown} onClose={close} />}
    </section>
  )
}

const keyOf = (item: FeedItem): string => `${item.cluster} ${item.n}`

/**
 * Invariants that only a contested election exercises. They get their own note, because "not exercised" would suggest
 * that no election took place.
 */
const TRIED_BY_RIVALS: ReadonlySet<string> = new Set(['one-vote', 'election-safety'])

/** Lists the status of each invariant of a cluster, with a countdown for pending deadlines. */
function Lamps({ session, cluster }: { session: Session; cluster: ClusterSeen }) {
  followTime(session)
  followFacts(session)
  const nowMs = cluster.clock.at(performance.now())
  return (
    <div class="lamps">
      {cluster.lamps(nowMs).map(lamp => (
        <LampRow
          key={lamp.invariant}
          lamp={lamp}
          note={
            lamp.standing.state === 'untried' && TRIED_BY_RIVALS.has(lamp.invariant)
              ? texts.noRival
              : standingText(lamp.standing, nowMs)
          }
        />
      ))}
    </div>
  )
}

/** Shows an invariant's status. Expands to a plain-language description. */
function LampRow({ lamp, note }: { lamp: LampSeen; note: string }) {
  return (
    <details class="lamp-row">
      <summary title={lamp.description}>
        <Lamp state={lamp.standing.state} invariant={lamp.invariant} note={note} />
      </summary>
      <p>{lamp.description}</p>
    </details>
  )
}
