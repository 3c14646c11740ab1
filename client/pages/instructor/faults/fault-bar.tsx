import { formatDuration } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { FormValues } from '../../../model/faults/form.ts'
import { faultRefusalText } from '../../../model/faults/preview.ts'
import { texts as all } from '#text/instructor-view'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { faultName, faults, resolveParams, startFaultWithSelectors } from './fault-commands.ts'
import { upcomingSteps } from './plan-draft.ts'
import { describeCondition } from './timeline.tsx'

const texts = all.faults

const PARTITION_MS = 60_000
const CRASH_MS = 30_000
const DELAY_MS = 5_000
const DELAY_DURATION_MS = 30_000

/** The faults that take one click. In a mission without a leader, a random node takes the leader's place. */
const QUICK_FAULTS: readonly { type: string; values: FormValues; durationMs: SimMs; description: string }[] = [
  {
    type: 'partition',
    values: { side: ['leaders-minority'] },
    durationMs: PARTITION_MS,
    description: texts.quick.partition({ seconds: PARTITION_MS / 1_000 }),
  },
  {
    type: 'crash',
    values: { nodes: ['leader'] },
    durationMs: CRASH_MS,
    description: texts.quick.crash({ seconds: CRASH_MS / 1_000 }),
  },
  {
    type: 'latency',
    values: {
      from: ['all'],
      to: ['all'],
      extraMs: DELAY_MS,
      spreadMs: 0,
      share: 100,
      shape: 'log-normal',
      correlation: 0,
    },
    durationMs: DELAY_DURATION_MS,
    description: texts.quick.delay({ seconds: DELAY_MS / 1_000 }),
  },
]

interface FaultBarProps extends SessionProps {
  mission: Mission
  cluster: ObservedCluster
  /** Whether More faults is open. */
  isExpanded: boolean
  onToggle: () => void
}

/** Offers Partition, Crash and Delay for all clusters, and announces the next preset fault. */
export function FaultBar({ session, lobby, mission, cluster, isExpanded, onToggle }: FaultBarProps) {
  const clusters = session.classView.value?.clusters ?? []
  return (
    <section class="fault-bar" aria-label={texts.head}>
      <h2 class="frame-label">{texts.addToAll}</h2>
      <NextPresetFault session={session} lobby={lobby} cluster={cluster} />
      <div class="fault-bar-buttons">
        {QUICK_FAULTS.map(({ type, values, durationMs, description }) => {
          const fault = faults[type]
          if (fault === undefined) return null
          const refusal = faultRefusalText(fault, resolveParams(cluster, fault, values), cluster.nodes, mission)
          return (
            <button
              type="button"
              key={type}
              class="quick-fault"
              aria-disabled={refusal === null ? undefined : true}
              title={refusal ?? description}
              onClick={() => {
                if (refusal === null) void startFaultWithSelectors(session, clusters, type, values, durationMs)
                else session.showNotice(refusal)
              }}
            >
              <Icon name={faultIcon(type)} sizePx={28} />
              <span>
                <b>{faultName(type)}</b> <small>{description}</small>
              </span>
            </button>
          )
        })}
        <button
          type="button"
          class="button button-quiet more-faults-toggle"
          aria-expanded={isExpanded}
          onClick={onToggle}
        >
          <span>{texts.more}</span>
          <Icon name="down" sizePx={14} />
        </button>
      </div>
    </section>
  )
}

function NextPresetFault({ session, lobby, cluster }: SessionProps & { cluster: ObservedCluster }) {
  subscribeToTicks(session)
  const next = upcomingSteps(cluster, lobby.durationMs).find(({ step }) => step.do === 'fault')
  if (next?.step.do !== 'fault') return null
  const remainingMs = next.atMs - cluster.clock.at(performance.now())
  const { type, when } = next.step
  const timing =
    when !== undefined && remainingMs <= 0
      ? describeCondition(when)
      : texts.inTime({ clock: formatDuration(remainingMs / lobby.speed) })
  return <p class="next-fault">{texts.nextPreset({ fault: faultName(type).toLowerCase(), timing })}</p>
}
