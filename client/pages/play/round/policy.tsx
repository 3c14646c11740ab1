import type { ComponentChildren } from 'preact'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { RECENT_WINDOW_MS } from '#shared/analysis/recent-metrics.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import { InlineSlider } from '../../../components/controls.tsx'
import { ObjectiveVerdict } from '../../../components/verdict.tsx'
import { ViewPanels } from '../../../components/view-panels.tsx'
import type { ActionPanel } from '../../../model/student/action-panel.ts'
import { tunableScope, formatValueWithUnit } from '../../../model/student/sliders.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import type { SeatState } from '../../../model/student/student-types.ts'
import { texts } from '../../../texts/play.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { RuleCard } from './rule-card.tsx'

/**
 * Returns the student's task at help level L3, where the rules run automatically and the student tunes their
 * parameters. The result has lines to display and text for screen readers.
 */
export function policyPrompt({ mission }: SeatState): { visible: string[]; spoken: string } {
  const settableKind = tunableScope(mission)
  const lines =
    settableKind === 'nothing'
      ? [texts.nothingToSet]
      : [mission.view.chart?.task ?? texts.setNow(RECENT_WINDOW_MS / 60_000)]
  if (settableKind === 'peers too') lines.push(texts.pickPeer)
  return { visible: lines, spoken: lines.join(' ') }
}

/** The controls at help level L3: sliders for the parameters, and the resulting metrics. */
export function PolicyPanel({
  game,
  controls,
  seat,
}: {
  game: StudentSession
  controls: ActionPanel
  seat: SeatState
}) {
  const { sliders, link, student } = game
  const isDisconnected = link.state.value !== 'live'
  const isQuestionOpen = student.question.value?.open === true
  return (
    <div class="policy">
      {controls.sliders.length > 0 && (
        <div class="dials" role="group" aria-label={texts.numbers}>
          {controls.sliders.map((dial, index) => {
            const value = sliders.valueOf(dial)
            const state = sliders.state(dial)
            // A paused node's screen does not update, not even this status.
            const statusText =
              student.isPaused.value || state === 'still'
                ? dial.restoreActions?.length === 0
                  ? texts.byRule
                  : null
                : state === 'under way'
                  ? texts.pending
                  : texts.sending
            const giveBack =
              (dial.restoreActions ?? []).length === 0
                ? null
                : {
                    text: texts.handBack,
                    label: texts.handBackLong(dial.label),
                    onPress: () => sliders.restoreRule(dial),
                  }
            return (
              <InlineSlider
                key={dial.id}
                label={dial.label}
                min={dial.min}
                max={dial.max}
                step={dial.step}
                value={value}
                text={formatValueWithUnit(value, dial.unit)}
                shortcut={isQuestionOpen ? null : index + 1}
                note={isDisconnected ? texts.goneShort : dial.note}
                statusText={statusText}
                reset={giveBack}
                isDisabled={isDisconnected}
                onInput={next => sliders.move(dial, next)}
              />
            )
          })}
        </div>
      )}
      {!hasMetricsAside(seat) && <RecentMetrics game={game} seat={seat} />}
    </div>
  )
}

const RecentMetrics = ({ game: { student, sliders }, seat }: { game: StudentSession; seat: SeatState }) => (
  <MissionMetrics
    mission={seat.mission}
    values={student.recentMetrics.value}
    before={sliders.metricsBeforeChange.value}
  />
)

/**
 * Whether the L3 metrics go beside the stage, which is the case when a mission's drawing needs the stage's full height.
 */
export const hasMetricsAside = ({ mission, level }: SeatState): boolean =>
  level === 'L3' && mission.view.drawing !== undefined

/** Side panel with the metrics, in place of the client requests. */
export const MetricsAside = ({
  game,
  seat,
  children,
}: {
  game: StudentSession
  seat: SeatState
  children: ComponentChildren
}) => (
  <section class="side side-right" aria-label={texts.clusterMetrics}>
    <h2 class="side-head">{texts.clusterMetrics}</h2>
    <RecentMetrics game={game} seat={seat} />
    {children}
  </section>
)

/**
 * Side panel with the settings that the cluster has used before. Replaces the inbox at L3 in a mission with a chart.
 */
export function PastSettingsAside({
  game,
  mission,
  onRules,
}: {
  game: StudentSession
  mission: Mission
  onRules: () => void
}) {
  const chartData = game.student.chart.value
  return (
    <section class="side side-left" aria-label={texts.triedSettings}>
      <h2 class="side-head">
        {texts.triedSettings}
        <span>{texts.newestFirst}</span>
      </h2>
      <div class="side-list" tabIndex={0} role="group" aria-label={texts.triedSettings}>
        {chartData !== undefined && mission.view.chart !== undefined && (
          <ViewPanels panels={[mission.view.chart.historyPanel(chartData)]} />
        )}
      </div>
      <RuleCard mission={mission} level="L3" onOpen={onRules} />
    </section>
  )
}

interface MissionMetricsProps {
  mission: Mission
  values: MetricsUpdate['values'] | null
  before?: MetricsUpdate['values'] | null
  isFinal?: boolean
}

/**
 * Table of the cluster's metrics with their objectives. `before` has the values from when a parameter was last changed.
 * `isFinal` means that the values cover the whole round, so missing ones will never arrive.
 */
export function MissionMetrics({ mission, values, before = null, isFinal = false }: MissionMetricsProps) {
  const emptyText = isFinal ? texts.noneAtAll : texts.none
  return (
    <table class="policy-metrics" aria-label={texts.clusterMetrics}>
      <tbody>
        {Object.entries(mission.scoring.metrics).map(([id, metric]) => {
          const value = values?.[id] ?? null
          const previous = before?.[id] ?? null
          const met = meetsObjective(metric, value)
          return (
            <tr key={id}>
              <th scope="row">{metric.title}</th>
              <td class={value === null ? undefined : 'metric-now'}>
                {formatMetric({ unit: metric.unit, value }, emptyText)}
              </td>
              <td class={met === false ? 'is-missed' : undefined}>
                {metric.objective !== null && (
                  <span class="metric-objective">
                    <ObjectiveVerdict objective={metric.objective} value={value} /> {formatObjective(metric)}
                  </span>
                )}
                {previous !== null && (
                  <span>{texts.was(formatMetric({ unit: metric.unit, value: previous }, emptyText))}</span>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
