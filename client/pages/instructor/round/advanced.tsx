import { useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import { DescriptionList, SegmentedControl, ObjectiveVerdict } from '../../../components/index.ts'
import { KEY_MAP } from '../../../keys/bindings.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts } from '#text/instructor-view'
import { formatServedCounts, formatVerdict } from '#shared/describe/results.ts'
import { texts as resultText } from '#text/results'
import { ClassActions } from '../class/class-actions.tsx'
import { ActiveFaults } from '../faults/active-faults.tsx'
import { RunbookPanel } from '../lesson/runbook-panel.tsx'
import { LessonStrip, ShortenControls } from '../lesson/strip.tsx'
import type { ClusterProps } from '../state/session.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { subscribeToClusters } from '../state/session.ts'
import { SafetyPanel } from './safety-panel.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import { ClusterCharts } from './charts.tsx'
import { classTimeMs } from '../../../room/class-time.ts'

const SECTIONS = ['invariants', 'faults', 'metrics', 'lesson', 'class', 'shortcuts'] as const
type Section = (typeof SECTIONS)[number]
const SHORTCUTS = [
  [`${frameTexts.space}, ${texts.advanced.pageDown}, →, ↓`, 'next'],
  [`${texts.advanced.pageUp}, ←, ↑`, 'back'],
  [KEY_MAP.blank[0], 'blank'],
  [KEY_MAP.oneScreen[0], 'oneScreen'],
  ['1–9', 'select'],
  ['Tab', 'stage'],
  ...(['project', 'cycle', 'step', 'partition', 'nodeView', 'ask', 'students', 'extend'] as const).map(
    action => [KEY_MAP[action].join(', '), action] as const,
  ),
  ['Esc', 'close'],
] as const

interface RoundAdvancedProps extends ClusterProps {
  mission: Mission
  /** Whether another panel lies on top of this one. */
  isCovered: boolean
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
      return <ActiveFaults session={session} lobby={lobby} cluster={cluster} />
    case 'metrics':
      return (
        <>
          <h3 class="frame-label">{texts.metrics.wholeRound}</h3>
          <MetricValues {...props} />
          <ClusterCharts {...props} />
        </>
      )
    case 'invariants':
      return (
        <>
          <SafetyPanel {...props} />
          <DescriptionList
            class="invariant-statements"
            items={Object.values(props.mission.scoring.invariants).map(({ name, statement }) => [name, statement])}
          />
        </>
      )
    case 'lesson':
      return (
        <>
          <RunbookPanel session={session} lobby={lobby} cluster={cluster} />
          <div>
            <LessonStrip session={session} lobby={lobby} />
            {running !== null && <ShortenControls session={session} lobby={lobby} running={running} />}
          </div>
        </>
      )
    case 'class':
      return (
        <div class="instructor-row">
          <ClassActions session={session} lobby={lobby} />
        </div>
      )
    case 'shortcuts':
      return (
        <DescriptionList
          class="shortcut-list"
          items={SHORTCUTS.map(([key, action]) => [<kbd>{key}</kbd>, texts.advanced.shortcuts[action]])}
        />
      )
  }
}

/** Shows the selected cluster's result and metrics. */
function MetricValues({ session, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const { result } = cluster
  const resultRows = [
    { label: resultText.availabilityLabel, value: formatServedCounts(result.availability) },
    { label: resultText.safetyLabel, value: formatVerdict(result) },
  ]
  return (
    <dl class="metric-list">
      {resultRows.map(({ label, value }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            <b>{value}</b>
          </dd>
        </div>
      ))}
      {cluster.missionMetrics(cluster.clock.at(classTimeMs())).map(metric => {
        const objective = formatObjective(metric)
        return (
          <div key={metric.id} title={objective === null ? metric.title : `${metric.title}: ${objective}`}>
            <dt>{metric.title}</dt>
            <dd>
              <b class={metric.value === null ? 'metric-none' : undefined}>{formatMetric(metric, texts.none)}</b>{' '}
              <ObjectiveVerdict objective={metric.objective} value={metric.value} missedOnly />
            </dd>
          </div>
        )
      })}
    </dl>
  )
}
