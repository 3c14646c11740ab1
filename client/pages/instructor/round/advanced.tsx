import { useState } from 'preact/hooks'
import { firstViolationOf } from '#shared/analysis/root-cause.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { SegmentedControl } from '../../../components/index.ts'
import { KEY_MAP } from '../../../keys/key-map.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts } from '#text/instructor-view'
import { ClassSection } from '../class/class-actions.tsx'
import { ActiveFaults } from '../faults/active-faults.tsx'
import { FaultTimeline } from '../faults/timeline.tsx'
import { RunbookPanel } from '../lesson/runbook-panel.tsx'
import { SessionStrip, ShortenControls } from '../session/strip.tsx'
import { subscribeToFacts } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { CauseItem } from './cause-item.tsx'
import { MetricsPanel } from './metrics-panel.tsx'
import { SafetyPanel } from './safety-panel.tsx'
import { witnessFactNumbers } from './witness.tsx'
import type { ClusterViolation } from './witness.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'

const SECTIONS = ['invariants', 'faults', 'metrics', 'lesson', 'class', 'shortcuts'] as const
type Section = (typeof SECTIONS)[number]
/** Maximum number of causes shown at once. The debrief lists more. */
const FEED_ITEMS_MAX = 8
const SHORTCUTS = [
  [`${frameTexts.space}, ${texts.advanced.pageDown}, →, ↓`, 'next'],
  [`${texts.advanced.pageUp}, ←, ↑`, 'back'],
  [KEY_MAP.blank[0], 'blank'],
  [KEY_MAP.oneScreen[0], 'oneScreen'],
  ['1–9', 'select'],
  ['Tab', 'stage'],
  ...(['cycle', 'step', 'partition', 'nodeView', 'ask', 'students', 'extend'] as const).map(
    action => [KEY_MAP[action].join(', '), action] as const,
  ),
  ['Esc', 'close'],
] as const

interface RoundAdvancedProps extends SessionProps {
  mission: Mission
  cluster: ObservedCluster
  /** Whether another panel lies on top of this one. */
  isCovered: boolean
  onReplay: (item: ClusterViolation) => void
}

/**
 * Shows one section of Advanced at a time. It takes the place of the safety panel, which is its first section, so that
 * the stage keeps its size.
 */
export function RoundAdvanced(props: RoundAdvancedProps) {
  const [section, setSection] = useState<Section>('invariants')
  return (
    <section class="round-advanced" aria-label={frameTexts.advanced} inert={props.isCovered}>
      <div class="advanced-tools">
        <SegmentedControl
          label={texts.advanced.label}
          value={section}
          onChange={setSection}
          options={SECTIONS.map(value => ({ value, label: texts.advanced.sections[value] }))}
        />
      </div>
      <div
        key={section}
        class="advanced-section"
        role="group"
        aria-label={texts.advanced.sections[section]}
        tabIndex={0}
      >
        <ErrorBoundary>
          <SectionContent section={section} {...props} />
        </ErrorBoundary>
      </div>
    </section>
  )
}

function SectionContent({ section, ...props }: RoundAdvancedProps & { section: Section }) {
  const { session, lobby, cluster } = props
  const running = session.runningPlan.value
  switch (section) {
    case 'faults':
      return (
        <>
          <FaultTimeline session={session} lobby={lobby} cluster={cluster} />
          <ActiveFaults session={session} cluster={cluster} />
        </>
      )
    case 'metrics':
      return <MetricsPanel session={session} cluster={cluster} />
    case 'invariants':
      return (
        <>
          <SafetyPanel {...props} />
          <ViolationFeed {...props} />
          <InvariantStatements mission={props.mission} />
        </>
      )
    case 'lesson':
      return (
        <>
          <RunbookPanel session={session} lobby={lobby} cluster={cluster} />
          <div>
            <SessionStrip session={session} lobby={lobby} />
            {running !== null && <ShortenControls session={session} lobby={lobby} running={running} />}
          </div>
        </>
      )
    case 'class':
      return <ClassSection session={session} lobby={lobby} />
    case 'shortcuts':
      return <ShortcutList />
  }
}

/** Lists the root causes of all clusters, the earliest first, each with its violations and their witnesses. */
function ViolationFeed({ session, mission, onReplay }: RoundAdvancedProps) {
  subscribeToFacts(session)
  const feed = session.classView.value?.feed(FEED_ITEMS_MAX) ?? []
  return (
    <div class="feed">
      <h2 class="frame-label">{texts.checker.feed}</h2>
      {feed.length === 0 && <p class="quiet">{texts.checker.empty}</p>}
      {feed.map(item => (
        <CauseItem
          key={`${item.cluster} ${firstViolationOf(item.cause).n}`}
          item={item}
          mission={mission}
          renderLink={violation => {
            const factCount = witnessFactNumbers(violation).length
            return (
              factCount > 0 && (
                <button type="button" class="link" onClick={() => onReplay({ cluster: item.cluster, violation })}>
                  {texts.checker.witness({ count: factCount })}
                </button>
              )
            )
          }}
        />
      ))}
    </div>
  )
}

function InvariantStatements({ mission }: { mission: Mission }) {
  return (
    <dl class="invariant-statements">
      {Object.entries(mission.scoring.invariants).map(([id, { name, statement }]) => (
        <div key={id}>
          <dt>{name}</dt>
          <dd>{statement}</dd>
        </div>
      ))}
    </dl>
  )
}

function ShortcutList() {
  return (
    <dl class="shortcut-list">
      {SHORTCUTS.map(([key, action]) => (
        <div key={key}>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{texts.advanced.shortcuts[action]}</dd>
        </div>
      ))}
    </dl>
  )
}
