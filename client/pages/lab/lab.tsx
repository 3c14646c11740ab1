import { useMemo, useState } from 'preact/hooks'
import {
  LESSON_LAB_SETTINGS,
  expectedSuspicionRate,
  measureTimeouts,
  heartbeatTimelines,
} from '#shared/lesson/lab/heartbeat.ts'
import type { TimeoutMeasurement, LabSettings, HeartbeatTimeline } from '#shared/lesson/lab/heartbeat.ts'
import { Button, Slider } from '../../components/controls.tsx'
import type { SliderProps } from '../../components/controls.tsx'
import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { texts } from '#text/lab'
import { LineChart } from './line-chart.tsx'
import { HeartbeatTimelineChart } from './heartbeat-timeline-chart.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { topics } from '#shared/lesson/topics.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { CourseLink } from '../../components/course/course-link.tsx'
import { SiteHeader } from '../../components/index.ts'

/** Bounds on the number of simulated runs behind the charts. Small enough to recompute while a slider is dragged. */
const RUNS_MAX = 200
const RUNS_MIN = 30
const RUN_DURATION_S = 30
/** Duration covered by the heartbeat timeline chart, in seconds. */
const TIMELINE_DURATION_S = 20
/** Number of equal steps into which a chart's x axis (the timeout) is divided. */
const TIMEOUT_STEPS = 40

interface LabResults {
  curve: TimeoutMeasurement[]
  current: TimeoutMeasurement
  expectedSuspectedShare: number
  strips: HeartbeatTimeline[]
  runs: number
}

/** Computes everything the lab page displays. `timeoutS` may lie outside the charts' range. */
function runExperiment(settings: LabSettings, seed: Seed): LabResults {
  const {
    intervalS,
    slowShare,
    extraS: [min, max],
    timeoutS,
  } = settings
  const meanS = intervalS + (slowShare * (min + max)) / 2
  const lessonMeanS =
    LESSON_LAB_SETTINGS.intervalS +
    (LESSON_LAB_SETTINGS.slowShare * (LESSON_LAB_SETTINGS.extraS[0] + LESSON_LAB_SETTINGS.extraS[1])) / 2
  // Shorter intervals cost more per run, so scale the runs to simulate about as many heartbeats as the lesson's
  // settings do.
  const runs = Math.max(RUNS_MIN, Math.min(RUNS_MAX, Math.round((RUNS_MAX * meanS) / lessonMeanS)))
  const from = intervalS * 1.5
  const to = Math.max(intervalS + max, intervalS * 2) + 0.1
  const timeouts = Array.from(
    { length: TIMEOUT_STEPS + 1 },
    (_, index) => Math.round((from + ((to - from) * index) / TIMEOUT_STEPS) * 1_000) / 1_000,
  )
  const points = measureTimeouts(settings, [...timeouts, timeoutS], runs, RUN_DURATION_S, seed)
  return {
    curve: points.slice(0, -1),
    current: points.at(-1) as TimeoutMeasurement,
    expectedSuspectedShare: expectedSuspicionRate(settings),
    strips: heartbeatTimelines(settings, seed, TIMELINE_DURATION_S),
    runs,
  }
}

const formatDecimal = (value: number, decimals: number): string =>
  value.toLocaleString(language, { minimumFractionDigits: decimals, maximumFractionDigits: decimals })
const secondsLabel = (seconds: number): string =>
  texts.seconds({ value: formattersFor(language).seconds(seconds * 1_000, 'hundredths') })
const percentLabel = (share: number, decimals = 1): string =>
  texts.percent({ value: formatDecimal(share * 100, decimals) })

/** `/lab`: the failure-detector timeout experiment. The charts are recomputed as the sliders move. */
export function LabPage() {
  const [settings, setSettings] = useState<LabSettings>(LESSON_LAB_SETTINGS)
  const [seed, setSeed] = useState(1)
  const results = useMemo(() => runExperiment(settings, seed), [settings, seed])
  const { curve, current, expectedSuspectedShare, strips, runs } = results
  const change = (next: Partial<LabSettings>): void => setSettings({ ...settings, ...next })
  const [minExtraS, maxExtraS] = settings.extraS
  const describeChart = (template: typeof texts.shareSpoken, value: (point: TimeoutMeasurement) => string): string => {
    const [first, last] = [curve[0] ?? current, curve.at(-1) ?? current]
    return template({
      from: secondsLabel(first.timeoutS),
      first: value(first),
      to: secondsLabel(last.timeoutS),
      last: value(last),
      here: secondsLabel(current.timeoutS),
      now: value(current),
    })
  }
  return (
    <div class="lab">
      <SiteHeader
        homeClass="lab-home"
        left={<h1>{texts.title}</h1>}
        right={<CourseLink topicId={topics.find(({ hasLab }) => hasLab)?.id} />}
      />
      <section class="lab-dials" aria-label={texts.dials}>
        <p>{texts.lead}</p>
        <SecondsSlider
          label={texts.timeout}
          min={0.1}
          max={2}
          value={settings.timeoutS}
          onInput={timeoutS => change({ timeoutS })}
        />
        <SecondsSlider
          label={texts.interval}
          min={0.05}
          max={1}
          value={settings.intervalS}
          onInput={intervalS => change({ intervalS })}
        />
        <Slider
          label={texts.slow}
          min={0}
          max={1}
          step={0.01}
          value={settings.slowShare}
          text={percentLabel(settings.slowShare, 0)}
          onInput={slowShare => change({ slowShare })}
        />
        <SecondsSlider
          label={texts.min}
          min={0}
          max={2}
          value={minExtraS}
          onInput={value => change({ extraS: [value, Math.max(value, maxExtraS)] })}
        />
        <SecondsSlider
          label={texts.max}
          min={0}
          max={2}
          value={maxExtraS}
          onInput={value => change({ extraS: [Math.min(value, minExtraS), value] })}
        />
        <div class="lab-buttons">
          <Button
            onClick={() => {
              setSettings(LESSON_LAB_SETTINGS)
              setSeed(1)
            }}
          >
            {texts.reset}
          </Button>
          <Button onClick={() => setSeed(seed + runs)}>{texts.again}</Button>
        </div>
        <p class="lab-ask">{texts.question}</p>
      </section>
      <main class="lab-results">
        <dl class="lab-metrics">
          <div>
            <dd>
              <b>{percentLabel(current.suspectedShare)}</b>
            </dd>
            <dt>
              {texts.wrongly} <small>{texts.calculus({ share: percentLabel(expectedSuspectedShare) })}</small>
            </dt>
          </div>
          <div>
            <dd>
              <b>{texts.seconds({ value: formatDecimal(current.detectionS, 2) })}</b>
            </dd>
            <dt>{texts.noticed}</dt>
          </div>
        </dl>
        <div class="lab-curves">
          <section>
            <h2>
              {texts.shareTitle} <small>{texts.shareNote}</small>
            </h2>
            <ErrorBoundary>
              <LineChart
                label={describeChart(texts.shareSpoken, point => percentLabel(point.suspectedShare))}
                points={curve.map(point => ({ x: point.timeoutS, y: point.suspectedShare * 100 }))}
                marker={{
                  x: current.timeoutS,
                  y: current.suspectedShare * 100,
                  text: percentLabel(current.suspectedShare),
                }}
                formatX={secondsLabel}
                formatY={value => texts.percent({ value: formattersFor(language).number(value, '::.#') })}
              />
            </ErrorBoundary>
          </section>
          <section>
            <h2>
              {texts.delayTitle} <small>{texts.delayNote}</small>
            </h2>
            <ErrorBoundary>
              <LineChart
                label={describeChart(texts.delaySpoken, point => secondsLabel(point.detectionS))}
                points={curve.map(point => ({ x: point.timeoutS, y: point.detectionS }))}
                marker={{ x: current.timeoutS, y: current.detectionS, text: secondsLabel(current.detectionS) }}
                formatX={secondsLabel}
                formatY={secondsLabel}
              />
            </ErrorBoundary>
          </section>
        </div>
        <section class="lab-strips">
          <h2>
            {texts.stripTitle} <small>{texts.stripNote({ seconds: TIMELINE_DURATION_S })}</small>
          </h2>
          <ErrorBoundary>
            <HeartbeatTimelineChart strips={strips} seconds={TIMELINE_DURATION_S} />
          </ErrorBoundary>
          <p class="quiet">{texts.runs({ runs, seconds: RUN_DURATION_S })}</p>
        </section>
      </main>
    </div>
  )
}

function SecondsSlider(props: Omit<SliderProps, 'step' | 'text'>) {
  return <Slider {...props} step={0.01} text={secondsLabel(props.value)} />
}
