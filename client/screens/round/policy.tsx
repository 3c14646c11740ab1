import { useRef, useState } from 'preact/hooks'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { RECENT_WINDOW_MS } from '#shared/analysis/recent-metrics.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MetricsUpdate } from '#shared/analysis/recent-metrics.ts'
import { Button, InlineSlider, SegmentedControl } from '../../components/controls.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { ObjectiveVerdict } from '../../components/verdict.tsx'
import { digitOf } from '../../model/read-key.ts'
import { buildSliders, tunableScope, formatValueWithUnit } from '../../model/student/sliders.ts'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { TableBody, TableHead } from '../../components/index.ts'
import { texts as stageTexts } from '#text/stages'
import type { HistoryPanel } from '#shared/sim/model/view/screen.ts'

/** Returns the student's task at help level L3, where the rules run automatically and the student tunes them. */
function describeTask(mission: Mission, chartData: MetricsUpdate['chart']): { text: string; isMet: boolean } {
  const { chart } = mission.view
  if (chart !== undefined) return chart.task(chartData ?? chart.data(chart.init()))
  const text =
    tunableScope(mission) === 'nothing' ? texts.nothingToSet : texts.setNow({ minutes: RECENT_WINDOW_MS / 60_000 })
  return { text, isMet: false }
}

interface PolicyCardProps {
  game: StudentSession
  seat: SeatState
  hasKeys: boolean
  /** Runs a solo round to its end. It is offered in a challenge, and while the task of a mission's chart is met. */
  onFinish: (() => void) | undefined
}

/** Takes the card's place at help level L3: sliders for the parameters, and the cluster's metrics. */
export function PolicyCard({ game, seat, hasKeys, onFinish }: PolicyCardProps) {
  const { sliders, link, student } = game
  const isDisconnected = link.state.value !== 'live'
  const { mission, self } = seat
  const [peer, setPeer] = useState(self.peers[0] ?? null)
  const dials = buildSliders(mission, self, peer)
  const task = describeTask(mission, student.round.chart.value)
  const standing = student.round.standing.value
  const moveOn = (): void => {
    sliders.flush()
    onFinish?.()
  }
  const element = useRef<HTMLElement>(null)
  useShortcutKeys(event => {
    if (hasKeys) element.current?.querySelector<HTMLElement>(`[aria-keyshortcuts="${digitOf(event)}"]`)?.focus()
  })
  return (
    <section class="policy" ref={element} aria-label={texts.numbers}>
      <header>
        <h2 class={task.isMet ? 'is-met' : undefined} aria-live="polite">
          {task.isMet && <Icon name="check" />} {task.text}
        </h2>
        {tunableScope(mission) === 'peers too' && (
          <SegmentedControl
            label={texts.pickPeer}
            options={self.peers.map(id => ({ value: id, label: id }))}
            value={peer}
            onChange={setPeer}
          />
        )}
      </header>
      {dials.length > 0 && (
        <div class="dials">
          {dials.map((dial, index) => {
            const value = sliders.valueOf(dial)
            const state = sliders.state(dial)
            // A paused node's screen does not update, not even this status.
            const statusText =
              student.round.isPaused.value || state === 'still'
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
                    label: texts.handBackLong({ label: dial.label }),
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
                shortcut={hasKeys ? index + 1 : null}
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
      <div class="policy-results" tabIndex={0} role="group" aria-label={texts.clusterMetrics}>
        <MissionMetrics
          mission={mission}
          values={student.round.recentMetrics.value}
          before={sliders.metricsBeforeChange.value}
          ids={mission.view.chart?.metricIds}
          violations={standing?.violations}
        />
        {onFinish !== undefined && mission.view.chart !== undefined && (
          <div class="policy-finish">
            {task.isMet && (
              <Button kind="primary" icon="step" onClick={moveOn}>
                {texts.skipToEnd}
              </Button>
            )}
          </div>
        )}
      </div>
    </section>
  )
}

/** Lists the settings that the cluster has tried, with their results. */
export function PastSettings({ game, mission }: { game: StudentSession; mission: Mission }) {
  const data = game.student.round.chart.value
  const { chart } = mission.view
  return data === undefined || chart === undefined ? null : <HistoryTable panel={chart.historyPanel(data)} />
}

interface MissionMetricsProps {
  mission: Mission
  values: MetricsUpdate['recent'] | null
  before?: MetricsUpdate['recent'] | null
  isFinal?: boolean
  /** The violations of safety so far, for the first row. */
  violations?: number | undefined
  /** The metrics to list. Default: all. */
  ids?: readonly string[] | undefined
}

/**
 * Table of the cluster's metrics with their objectives. `before` has the values from when a parameter was last changed.
 * `isFinal` means that the values cover the whole round, so missing ones will never arrive.
 */
export function MissionMetrics({
  mission,
  values,
  before = null,
  isFinal = false,
  violations,
  ids,
}: MissionMetricsProps) {
  const emptyText = isFinal ? texts.noneAtAll : texts.none
  const metrics = Object.entries(mission.scoring.metrics).filter(([id]) => ids?.includes(id) ?? true)
  return (
    <table class="policy-metrics" aria-label={texts.clusterMetrics}>
      <tbody>
        {violations !== undefined && (
          <tr>
            <th scope="row">{stageTexts.violations}</th>
            <td class="metric-now">{violations}</td>
            <td class={violations > 0 ? 'is-missed' : undefined}>
              <span class="metric-objective">
                <ObjectiveVerdict objective={{ atMost: 0 }} value={violations} /> {stageTexts.noneAllowed}
              </span>
            </td>
          </tr>
        )}
        {metrics.map(([id, metric]) => {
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
                  <span>{texts.was({ value: formatMetric({ unit: metric.unit, value: previous }, emptyText) })}</span>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

/** Renders the history of a mission's chart. The mission supplies all its text. */
function HistoryTable({ panel: { title, head, rows, empty } }: { panel: HistoryPanel }) {
  if (rows.length === 0)
    return (
      <section class="history-table">
        <h3>{title}</h3>
        <p>{empty}</p>
      </section>
    )
  return (
    <section class="history-table">
      <table>
        <caption>{title}</caption>
        <TableHead titles={head} />
        <TableBody rows={rows.map(({ cells }) => cells)} cellClass="mono" />
      </table>
    </section>
  )
}
