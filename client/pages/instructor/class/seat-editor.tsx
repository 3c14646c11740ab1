import { useState } from 'preact/hooks'
import { Button } from '../../../components/index.ts'
import type { LobbySeat } from '../../../link/room/lobby-view.ts'
import { NAME_UNITS_MAX } from '#shared/classroom/names.ts'
import type { InstructorSession } from '../state/session.ts'
import { texts as directTexts } from '#text/lesson-controls'

const t = directTexts.people

/** Renames or removes one student. */
export function SeatEditor({
  session,
  seat,
  onDone,
}: {
  session: InstructorSession
  seat: LobbySeat
  onDone: () => void
}) {
  const [name, setName] = useState(seat.name)
  const [isConfirming, setIsConfirming] = useState(false)
  const rename = async (): Promise<void> => {
    if (await session.command({ kind: 'rename', student: seat.student, name: name.trim() })) onDone()
  }
  const remove = async (): Promise<void> => {
    if (!isConfirming) {
      setIsConfirming(true)
      return
    }
    if (await session.command({ kind: 'remove', student: seat.student })) onDone()
  }
  return (
    <form
      class="roster-editor"
      onSubmit={event => {
        event.preventDefault()
        void rename()
      }}
    >
      <label class="sr-only" for="roster-name">
        {t.name({ name: seat.name })}
      </label>
      <input
        id="roster-name"
        class="field"
        value={name}
        maxLength={NAME_UNITS_MAX}
        autoFocus
        onInput={event => setName(event.currentTarget.value)}
      />
      <Button type="submit" disabledReason={name.trim() === '' ? t.needsName : null}>
        {t.rename}
      </Button>
      <Button
        onClick={() => {
          void remove()
        }}
      >
        {isConfirming ? t.reallyRemove({ name: seat.name }) : t.remove}
      </Button>
      {isConfirming && <RemoveSameAddressButton session={session} student={seat.student} onDone={onDone} />}
      <Button kind="quiet" icon="cross" label={directTexts.close} onClick={onDone}>
        {''}
      </Button>
      {isConfirming && <small role="alert">{t.workGoes}</small>}
    </form>
  )
}

/**
 * Removes a batch of names that joined from one IP address, such as fake names that fill the class. Behind a school's
 * shared address this could include everyone who joined later, so the first click only shows the count.
 */
export function RemoveSameAddressButton({
  session,
  student,
  onDone,
}: {
  session: InstructorSession
  student: string
  onDone: () => void
}) {
  const [hasRequested, setHasRequested] = useState(false)
  const response = session.sameAddressCounts.value
  const counts = hasRequested && response?.student === student ? response : null
  const handleClick = async (): Promise<void> => {
    if (counts === null) {
      session.sameAddressCounts.value = null
      setHasRequested(true)
      session.link.requestSimilarNames(student)
    } else if (await session.command({ kind: 'remove', student, alike: true })) onDone()
  }
  return (
    <Button
      title={t.removeAlikeNote}
      onClick={() => {
        void handleClick()
      }}
    >
      {counts === null ? t.removeAlike : t.reallyRemoveAlike({ names: counts.names, here: counts.connectedCount })}
    </Button>
  )
}
