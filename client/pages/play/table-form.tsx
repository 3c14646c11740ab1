import { useState } from 'preact/hooks'
import { TABLE_NUMBER_MAX } from '#shared/classroom/limits.ts'
import { describeRequestFailure } from '#shared/describe/refusals.ts'
import { texts as all } from '#text/play'
import { Button } from '../../components/controls.tsx'
import type { LobbySeat } from '../../link/room/lobby-view.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { DialogButton, Form } from '../../components/index.ts'

const texts = all.table

/** Lets a student enter, change or clear their table number, and says who else has entered it. */
export function TableForm({ game }: { game: StudentSession }) {
  /** What the student has typed and not yet saved. */
  const [draft, setDraft] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const seats = game.seating.value?.seats ?? []
  const own = seats.find(({ student }) => student === game.student.studentId.value)
  const text = draft ?? String(own?.table?.number ?? '')
  const save = async (): Promise<void> => {
    const table = text.trim() === '' ? null : Number(text)
    if (table !== null && !(Number.isInteger(table) && table >= 1 && table <= TABLE_NUMBER_MAX))
      return setError(texts.invalid({ max: TABLE_NUMBER_MAX }))
    const result = await game.link.request('table', { table })
    setError(result.ok ? null : describeRequestFailure(result.reason))
    if (result.ok) setDraft(latest => (latest === text ? null : latest))
  }
  return (
    <Form class="table-form" onSubmit={() => void save()}>
      <label>
        {texts.label}
        <input
          class="field"
          inputMode="numeric"
          autocomplete="off"
          value={text}
          aria-invalid={error !== null}
          aria-describedby="table-status"
          onInput={event => setDraft(event.currentTarget.value)}
        />
      </label>
      <Button type="submit">{texts.save}</Button>
      <p id="table-status" role="status">
        {error === null ? describeTable(own, seats) : <b>{error}</b>}
      </p>
    </Form>
  )
}

/** Opens the form in a dialog, for a screen that has no room for it. */
export function TableLink({ game }: { game: StudentSession }) {
  return (
    <DialogButton name="table" title={texts.open}>
      <TableForm game={game} />
    </DialogButton>
  )
}

function describeTable(own: LobbySeat | undefined, seats: readonly LobbySeat[]): string {
  if (own?.table === undefined) return texts.hint
  const { number: table, size } = own.table
  const names = seats.filter(seat => seat !== own && seat.table?.number === table).map(({ name }) => name)
  if (size === 1) return texts.alone({ table })
  if (names.length === 0) return texts.noRoom({ table })
  return names.length + 1 < size ? texts.split({ table, size, names }) : texts.together({ table, names })
}
