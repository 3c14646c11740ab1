import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { sortWorstFirst } from '#shared/analysis/worst-first.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { MissionCards } from '../../components/cards/card-links.tsx'
import { Button } from '../../components/controls.tsx'
import { describeViolation } from '../../localized/fact-words.ts'
import { handOver } from '../../link/storage/hand-over.ts'
import { openReplay } from '../../link/page/open-replay.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import { missionHasClients } from '../../model/cluster/has-clients.ts'
import type { Solo, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'
import { Decisions } from '../play/decisions.tsx'
import { Scores } from '../play/round/scores.tsx'
import { AgainstPar } from '../play/against-par.tsx'
import { parStepsOf } from '#shared/report/par.ts'
import { FogLifts, StillFog, useDebrief } from '../play/reveal/fog-lifts.tsx'
import { Hunt } from './hunt.tsx'
import { MissionMetrics } from '../play/round/policy.tsx'
import { Notice } from '../../components/slips.tsx'
import { useSteps } from '../../components/hooks/use-steps.ts'
import { SheetLinks } from '../../components/sheets/sheet-links.tsx'
import { sheetPath } from '../../link/page/sheet-address.ts'
import { pathTo } from '../../link/page/paths.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'

export interface AfterProps {
  solo: Solo
  onAgain: (choice: SoloChoice) => void
  /** Buttons that lead away from this round. */
  ways: ComponentChildren
  /** False where the round has worksheets of its own. */
  offersSheets?: boolean
}

/** The screen after a solo round: beliefs against the true state, the violations and where to look next. */
export function After({ solo, onAgain, ways, offersSheets = true }: AfterProps) {
  const { mission, nodes } = solo.choice
  const { hidden } = solo
  const recording = useMemo(() => solo.soFar(), [solo])
  const text = (): string => encodeRecording(solo.recording())
  const quality = useMemo(() => solo.quality(), [solo])
  const seat = solo.game.student.seat.value
  const [hasFailed, setFailed] = useState(false)
  const debrief = useDebrief(mission, recording, solo.seat, () => setFailed(true))
  const metrics = solo.game.student.metrics.value
  // Computed on the main thread, because a worker's script would need the network.
  const par = useSteps(() => (debrief === null ? null : parStepsOf(mission, recording)), [debrief])
  const [isGuessed, setGuessed] = useState(solo.choice.before !== undefined)
  const [errorText, setErrorText] = useState<string | null>(null)
  const watch = async (hash: string): Promise<void> => {
    const failed = await openReplay(text(), hash)
    if (failed !== null) setErrorText(texts[failed])
  }
  const save = (): void => saveFile(`netsplit-${mission.id}-${solo.choice.seed}.jsonl`, [text()], 'application/jsonl')
  const broke = sortWorstFirst(solo.violations)
  const violatedInvariants = [...new Set(broke.map(({ claim: invariant }) => invariant))]
  return (
    <div class="play solo-over">
      <header class="topbar">
        <a class="solo-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <div class="topbar-left">
          <h1>{texts.over}</h1>
          <b>{(findPosition(mission, solo.choice.position) ?? mission).title}</b>
        </div>
        <div class="topbar-right">{ways}</div>
      </header>
      <main class="after-round">
        {hidden !== null && !isGuessed ? (
          <Hunt solo={solo} hidden={hidden} onDone={() => setGuessed(true)} />
        ) : debrief === null && !hasFailed ? (
          <StillFog />
        ) : (
          <>
            {debrief !== null && (
              <FogLifts
                mission={mission}
                recording={recording}
                debrief={debrief}
                par={par}
                metrics={metrics}
                before={solo.choice.before}
                onAgain={() => onAgain({ ...solo.choice, before: debrief.earned.total })}
                onReplay={hash => {
                  void watch(hash)
                }}
              />
            )}
            <div class="solo-after">
              <section>
                <h2>{texts.broke}</h2>
                {violatedInvariants.length === 0 && (
                  <p>{solo.score().safety === null ? texts.untried : texts.nothingBroke}</p>
                )}
                <ul class="solo-broke">
                  {violatedInvariants.map(invariant => {
                    const all = broke.filter(one => one.claim === invariant)
                    const one = all[0]
                    return one === undefined ? null : (
                      <li key={invariant}>
                        <b>{mission.invariants[invariant]?.statement}</b>{' '}
                        <span class="quiet">{texts.times(all.length)}</span>
                        <p>{describeViolation(one, mission)}</p>
                        <p class="quiet">{mission.invariants[invariant]?.prevention}</p>
                      </li>
                    )
                  })}
                </ul>
                <AgainstPar score={solo.score()} par={par} />
                <MissionCards mission={mission.id} />
              </section>
              <section class="solo-next">
                <Scores score={solo.score()} hasClients={missionHasClients(mission, nodes)} par={par} over />
                {quality !== null && seat !== null && (
                  <Decisions
                    quality={{ ...quality, mistakes: [] }}
                    mission={mission}
                    level={solo.choice.level}
                    selfAt={() => seat.self}
                  />
                )}
                {metrics !== null && <MissionMetrics mission={mission} values={metrics} over />}
                {offersSheets && (
                  <SheetLinks
                    mission={mission.id}
                    pathOf={sheet => sheetPath({ sheet, isHanded: true })}
                    onFollow={() => handOver(text())}
                  />
                )}
                <Button icon="save" onClick={save}>
                  {texts.save}
                </Button>
              </section>
            </div>
          </>
        )}
      </main>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
    </div>
  )
}
