import type { ComponentChildren } from 'preact'
import { meetsObjective } from '#shared/analysis/figures.ts'
import { RECENT_MS } from '#shared/analysis/recent-figures.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import { OpenSlider } from '../../../components/controls.tsx'
import { Verdict } from '../../../components/verdict.tsx'
import { ViewPanels } from '../../../components/view-panels.tsx'
import type { Desk } from '../../../model/student/desk.ts'
import { settable, valueText } from '../../../model/student/sliders.ts'
import { formatMetric, objectiveText } from '../../../model/cluster/figure-words.ts'
import type { Seat } from '../../../model/student/known.ts'
import { texts } from '../../../texts/play.ts'
import type { Game } from '../../../model/student/game.ts'
import { RuleCard } from './rule-card.tsx'

/** Returns the student's task at L3, as lines to display and as text for screen readers. */
export function policyLine({ mission }: Seat): { seen: string[]; spoken: string } {
  const can = settable(mission)
  const seen = can === 'nothing' ? [texts.nothingToSet] : [mission.chart?.task ?? texts.setNow(RECENT_MS / 60_000)]
  if (can === 'peers too') seen.push(texts.pickPeer)
  return { seen, spoken: seen.join(' ') }
}

/** The L3 controls: sliders for the parameters, and the resulting metrics. */
export function Policy({ game, desk, seat }: { game: Game; desk: Desk; seat: Seat }) {
  const { dials, link, student } = game
  const lost = link.state.value !== 'live'
  const isQuestionOpen = student.question.value?.open === true
  return (
    <div class="policy">
      {desk.dials.length > 0 && (
        <div class="dials" role="group" aria-label={texts.numbers}>
          {desk.dials.map((dial, index) => {
            const value = dials.at(dial)
            const state = dials.state(dial)
            // A paused node's screen does not update, not even this status.
            const becomes =
              student.frozen.value || state === 'still'
                ? dial.handBack?.length === 0
                  ? texts.byRule
                  : null
                : state === 'under way'
                  ? texts.underWay
                  : texts.sending
            const giveBack =
              (dial.handBack ?? []).length === 0
                ? null
                : { text: texts.handBack, label: texts.handBackLong(dial.label), onPress: () => dials.handBack(dial) }
            return (
              <OpenSlider
                key={dial.id}
                label={dial.label}
                min={dial.min}
                max={dial.max}
                step={dial.step}
                value={value}
                text={valueText(value, dial.unit)}
                number={isQuestionOpen ? null : index + 1}
                note={lost ? texts.goneShort : dial.note}
                becomes={becomes}
                giveBack={giveBack}
                refused={lost}
                onInput={next => dials.move(dial, next)}
              />
            )
          })}
        </div>
      )}
      {!hasMetricsAside(seat) && <RecentMetrics game={game} seat={seat} />}
    </div>
  )
}

const RecentMetrics = ({ game: { student, dials }, seat }: { game: Game; seat: Seat }) => (
  <MissionMetrics mission={seat.mission} values={student.recentMetrics.value} before={dials.before.value} />
)

/**
 * Whether the L3 metrics go beside the stage, which is the case when a mission's drawing needs the stage's full height.
 */
export const hasMetricsAside = ({ mission, level }: Seat): boolean => level === 'L3' && mission.drawing !== undefined

/** Side panel with the metrics, in place of the client requests. */
export const MetricsAside = ({ game, seat, children }: { game: Game; seat: Seat; children: ComponentChildren }) => (
  <section class="side side-right" aria-label={texts.clusterMetrics}>
    <h2 class="side-head">{texts.clusterMetrics}</h2>
    <RecentMetrics game={game} seat={seat} />
    {children}
  </section>
)

/**
 * Side panel with the settings that the cluster has used before. Replaces the inbox at L3 in a mission with a chart.
 */
export function TriedAside({ game, mission, onRules }: { game: Game; mission: Mission; onRules: () => void }) {
  const chartData = game.student.chart.value
  return (
    <section class="side side-left" aria-label={texts.tried}>
      <h2 class="side-head">
        {texts.tried}
        <span>{texts.newestFirst}</span>
      </h2>
      <div class="side-list" tabIndex={0} role="group" aria-label={texts.tried}>
        {chartData !== undefined && mission.chart !== undefined && (
          <ViewPanels panels={[mission.chart.historyPanel(chartData)]} />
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
  over?: boolean
}

/**
 * Table of the cluster's metrics with their objectives. `before` has the values from when a parameter was last changed.
 * `isFinal` means that the values cover the whole round, so missing ones will never arrive.
 */
export function MissionMetrics({ mission, values, before = null, over = false }: MissionMetricsProps) {
  const none = over ? texts.noneAtAll : texts.none
  return (
    <table class="policy-figures" aria-label={texts.clusterMetrics}>
      <tbody>
        {Object.entries(mission.metrics).map(([id, metric]) => {
          const value = values?.[id] ?? null
          const was = before?.[id] ?? null
          const met = meetsObjective(metric, value)
          return (
            <tr key={id}>
              <th scope="row">{metric.title}</th>
              <td class={value === null ? undefined : 'figure-now'}>
                {formatMetric({ unit: metric.unit, value }, none)}
              </td>
              <td class={met === false ? 'is-missed' : undefined}>
                {metric.objective !== null && (
                  <span class="figure-objective">
                    <Verdict objective={metric.objective} value={value} /> {objectiveText(metric)}
                  </span>
                )}
                {was !== null && <span>{texts.was(formatMetric({ unit: metric.unit, value: was }, none))}</span>}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
