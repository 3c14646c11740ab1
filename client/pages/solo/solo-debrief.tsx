import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { encodeRecording } from '#shared/recording/format.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { MissionCardLinks } from '../../components/cards/card-links.tsx'
import { Button } from '../../components/controls.tsx'
import { handOverRecording } from '../../link/storage/hand-over.ts'
import { openReplay } from '../../link/page/open-replay.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import type { SoloGame, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'
import { DecisionReview } from '../play/decisions.tsx'
import { ResultMeters } from '../play/round/result-meters.tsx'
import { describeShortfall } from '../../components/stars.tsx'
import { CauseList } from '../play/debrief/cause-list.tsx'
import { RoundSummary, SummaryPlaceholder, useDebrief } from '../play/debrief/round-summary.tsx'
import { MisconceptionHunt } from './misconception-hunt.tsx'
import { MissionMetrics } from '../play/round/policy.tsx'
import { Notice } from '../../components/inbox-cards.tsx'
import { SheetLinks } from '../../components/sheets/sheet-links.tsx'
import { sheetPath } from '../../link/page/sheet-address.ts'
import { pathTo } from '../../link/page/paths.ts'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'
import { fileStem } from '../../link/storage/document-name.ts'

export interface SoloDebriefProps {
  solo: SoloGame
  onAgain: (choice: SoloChoice) => void
  /** Buttons that lead away from this round. */
  navButtons: ComponentChildren
  /** Whether to link to worksheets. False for homework, which has worksheets of its own. */
  offersSheets?: boolean
}

/** The screen after a solo round: beliefs against the true state, the violations and where to look next. */
export function SoloDebrief({ solo, onAgain, navButtons, offersSheets = true }: SoloDebriefProps) {
  const { mission } = solo.choice
  const { hidden } = solo
  const recording = useMemo(() => solo.partialRecording(), [solo])
  const recordingText = (): string => encodeRecording(solo.recording())
  const quality = useMemo(() => solo.quality(), [solo])
  const seat = solo.game.student.seat.value
  const [hasFailed, setFailed] = useState(false)
  const debrief = useDebrief(mission, recording, solo.seat, () => setFailed(true))
  const metrics = solo.game.student.metrics.value
  const [isGuessed, setGuessed] = useState(solo.choice.previousStars !== undefined)
  const [errorText, setErrorText] = useState<string | null>(null)
  const watchReplay = async (hash: string): Promise<void> => {
    const errorCode = await openReplay(recordingText(), hash)
    if (errorCode !== null) setErrorText(texts[errorCode])
  }
  const save = (): void =>
    saveFile(`${fileStem('', [mission.id, String(solo.choice.seed)])}.jsonl`, [recordingText()], 'application/jsonl')
  const result = solo.result()
  return (
    <div class="play solo-over">
      <header class="topbar">
        <a class="solo-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <div class="topbar-left">
          <h1>{texts.over}</h1>
          <b>{(findStartPosition(mission, solo.choice.position) ?? mission).title}</b>
        </div>
        <div class="topbar-right">{navButtons}</div>
      </header>
      <main class="after-round">
        {hidden !== null && !isGuessed ? (
          <MisconceptionHunt solo={solo} hidden={hidden} onDone={() => setGuessed(true)} />
        ) : debrief === null && !hasFailed ? (
          <SummaryPlaceholder />
        ) : (
          <>
            {debrief !== null && (
              <RoundSummary
                mission={mission}
                recording={recording}
                debrief={debrief}
                metrics={metrics}
                previousStars={solo.choice.previousStars}
                onAgain={() => onAgain({ ...solo.choice, previousStars: debrief.result.stars })}
                onReplay={hash => {
                  void watchReplay(hash)
                }}
              />
            )}
            <div class="solo-after">
              <section>
                <p>
                  <ResultMeters result={result} />
                </p>
                <p>{describeShortfall(result)}</p>
                {!result.safety.isExercised && <p>{texts.untried}</p>}
                {debrief === null && <CauseList causes={solo.causes()} mission={mission} />}
                <MissionCardLinks mission={mission.id} />
              </section>
              <section class="solo-next">
                {quality !== null && seat !== null && (
                  <DecisionReview
                    quality={{ ...quality, mistakes: [] }}
                    mission={mission}
                    level={solo.choice.level}
                    selfAt={() => seat.self}
                  />
                )}
                {metrics !== null && <MissionMetrics mission={mission} values={metrics} isFinal />}
                {offersSheets && (
                  <SheetLinks
                    mission={mission.id}
                    pathOf={sheet => sheetPath({ sheet, isHandedOver: true })}
                    onFollow={() => handOverRecording(recordingText())}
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
