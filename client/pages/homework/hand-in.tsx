import { useState } from 'preact/hooks'
import { cleanName } from '#shared/classroom/names.ts'
import { encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { homeworkResultOf } from '#shared/lesson/homework/result.ts'
import { serializeAnswers } from '#shared/lesson/homework/sheets.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { CopyText } from '../../components/class/copy-link.tsx'
import { Button } from '../../components/controls.tsx'
import { momentText } from '../../components/homework/exercise-words.ts'
import { Sheet } from '../../components/sheet.tsx'
import { Notice } from '../../components/slips.tsx'
import { saveFile } from '../../link/storage/save-file.ts'
import { texts } from '../../texts/homework.ts'
import type { Homework } from './homework.ts'
import { send } from './sending.ts'
import type { OwnPieces } from './sending.ts'

/** Maximum message length of many chat apps, in characters. */
const CHAT_LENGTH_MAX = 2_000

/**
 * A code for submitting offline. `submitError` is why the online submission failed, or null if the student requested
 * the code.
 */
interface Made {
  code: string
  name: string
  hasSheets: boolean
  why: string | null
}

/**
 * Shows the submission status and the submit button, and falls back to a submission code on failure. `sheets` comes
 * from `useSheets`.
 */
export function HandIn({ homework, sheets, own }: { homework: Homework; sheets: SheetWork[] | null; own: OwnPieces }) {
  const { task } = homework
  const chosen = homework.chosen.value
  const answers = sheets?.map(serializeAnswers) ?? []
  const content = JSON.stringify([chosen?.code, answers])
  const handed = own.pieceOf(roundItemOf(task.exercise))?.handed ?? null
  const [isSending, setSending] = useState(false)
  const [sent, setSent] = useState<string | null>(null)
  const [made, setMade] = useState<Made | null>(null)
  if (chosen === null && handed === null) return null
  const typed = cleanName(homework.stored.value.name)
  const name = homework.seat.value?.name ?? (typed.ok ? typed.name : null)
  const refusal = chosen === null || sheets === null ? texts.playFirst : name === null ? texts.nameFirst : null
  const makeCode = (why: string | null): void => {
    if (chosen === null || name === null) return
    const pass = homework.seat.peek()?.pass ?? null
    const code = encodeSolution(task, { ...chosen.solution, name, pass, createdAtMs: Date.now(), sheets: answers })
    setMade({ code, name, why, hasSheets: answers.some(one => one !== '') })
  }
  const handIn = async (): Promise<void> => {
    if (chosen === null || sheets === null || isSending) return
    setSending(true)
    const failed = await send(homework, chosen, sheets)
    if (failed === null) {
      await own.refresh()
      setSent(content)
    } else makeCode(failed)
    setSending(false)
  }
  const result = handed && homeworkResultOf(task.exercise, handed)
  const blank = answers.filter(one => one === '').length
  const statusSentences = [
    handed === null || result === null
      ? sent === null
        ? texts.notHandedIn
        : texts.arrived
      : texts.handedIn(momentText(handed.atMs), result.earned),
    result?.lateness.is === 'late' && texts.wasLate,
    sent !== null && sent !== content && texts.changedSince,
    result?.lateness.is === 'in-time' && Date.now() > task.exercise.dueAtMs && texts.wouldBeLate,
    blank > 0 && texts.blankSheets(blank),
  ]
  return (
    <footer class="homework-foot">
      <p role="status">{isSending ? texts.sending : statusSentences.filter(one => one !== false).join(' ')}</p>
      <Button refusal={refusal} onClick={() => makeCode(null)}>
        {texts.getCode}
      </Button>
      <Button
        kind={sent === content ? 'plain' : 'primary'}
        icon="check"
        refusal={refusal}
        onClick={() => void handIn()}
      >
        {handed === null ? texts.handIn : texts.handInAgain}
      </Button>
      {made !== null && <CodeSheet made={made} mission={task.mission.id} onClose={() => setMade(null)} />}
    </footer>
  )
}

function CodeSheet({ made, mission, onClose }: { made: Made; mission: string; onClose: () => void }) {
  const { code, name, hasSheets, why } = made
  const t = texts.code
  const save = (): void => saveFile(`netsplit-homework-${mission}-${name}.txt`, [`${code}\n`], 'text/plain')
  return (
    <Sheet title={t.title} closeLabel={t.close} onClose={onClose}>
      {why !== null && (
        <Notice kind="error">
          {t.notSent} {why}
        </Notice>
      )}
      <p>{t.send}</p>
      <CopyText label={t.label(code.length)} text={code} copy={t.copy} rows={5}>
        <Button icon="save" onClick={save}>
          {t.save}
        </Button>
      </CopyText>
      <p class="quiet">
        {hasSheets && t.longer} {code.length > CHAT_LENGTH_MAX && t.tooLongForChats} {t.private}
      </p>
    </Sheet>
  )
}
