import { useRef } from 'preact/hooks'
import { faultLabel } from '#shared/describe/faults.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts as all } from '#text/instructor-view'
import { LinkButton } from '../../../components/index.ts'
import { comingFaults } from '../../../model/faults/coming-faults.ts'
import type { ComingFault } from '../../../model/faults/coming-faults.ts'
import { classTimeMs } from '../../../room/class-time.ts'
import { requireRound, subscribeToClusters } from '../state/session.ts'
import type { ClusterProps } from '../state/session.ts'
import { describeTarget, targetOf } from './fault-commands.ts'

const texts = all.coming

/** Returns the planned faults that have yet to start in a cluster. */
export const comingFaultsOf = ({ lobby, cluster }: Pick<ClusterProps, 'lobby' | 'cluster'>): ComingFault[] =>
  comingFaults(cluster.plans, cluster.observer.faults, cluster.clock.at(classTimeMs()), lobby.durationMs)

/** Lists the planned faults that have yet to start, each with a button that cancels it. */
export function ComingFaults({ session, lobby, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const summary = useRef<HTMLElement>(null)
  const coming = comingFaultsOf({ lobby, cluster })
  if (coming.length === 0) return null
  const { mission } = requireRound(session)
  const cancel = async ({ id, step }: ComingFault): Promise<void> => {
    // The button is about to disappear, and the whole list with the last one.
    const next = coming.length > 1 ? summary.current : summary.current?.closest('section')
    next?.focus({ preventScroll: true })
    if (await session.command({ kind: 'cancel-fault', cluster: targetOf(cluster), id }))
      session.showNotice(texts.cancelled({ fault: faultLabel(step), where: describeTarget(session, cluster) }))
  }
  return (
    <details class="coming-faults">
      <summary ref={summary}>{texts.title({ count: coming.length })}</summary>
      <ol>
        {coming.map(fault => (
          <li key={fault.id}>
            <time class="mono">{formatClock(fault.atMs, 'm:ss')}</time>
            <p>
              {describeStep(fault.step, fault.steps, mission)}{' '}
              <LinkButton
                label={texts.cancelLabel({ fault: faultLabel(fault.step), atMs: fault.atMs })}
                onClick={() => void cancel(fault)}
              >
                {texts.cancel}
              </LinkButton>
            </p>
          </li>
        ))}
      </ol>
    </details>
  )
}
