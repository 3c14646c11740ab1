import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { Button, NodeGlyph } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { NAME_UNITS_MAX } from '#shared/classroom/names.ts'
import { texts } from '../../../texts/instructor.ts'
import type { InstructorSession } from '../state/session.ts'
import { texts as directTexts } from '../../../texts/lesson-controls.ts'

const t = directTexts.people
/** Cluster count above which the roster uses the compact layout. */
const COMPACT_ABOVE_CLUSTERS = 6

export type Seat = LobbyView['clusters'][number]['seats'][number]

/** Shows the seats of every cluster, followed by `children`. Clicking a student opens the seat editor instead. */
export function Roster({
  session,
  lobby,
  children,
}: {
  session: InstructorSession
  lobby: LobbyView
  children?: ComponentChildren
}) {
  const [selectedId, setSelectedId] = useState<string | null>(null)
  const seats = lobby.clusters.flatMap(cluster => cluster.seats)
  const students = seats.filter(seat => seat.student !== '')
  const student = students.find(seat => seat.student === selectedId) ?? null
  return (
    <section class="roster" aria-label={texts.roster.label}>
      <h2>
        {texts.roster.here(lobby.here)}{' '}
        <span class="quiet">{texts.roster.clusters(lobby.clusters.length, lobby.clusterSize)}</span>
      </h2>
      {student !== null && (
        <SeatEditor key={student.student} session={session} seat={student} onDone={() => setSelectedId(null)} />
      )}
      <p class="quiet">{students.length === 0 ? texts.lobby.empty : texts.lobby.rename}</p>
      <div class={lobby.clusters.length > COMPACT_ABOVE_CLUSTERS ? 'roster-clusters roster-many' : 'roster-clusters'}>
        {lobby.clusters.map(cluster => (
          <div class="roster-cluster" key={cluster.name}>
            <h3>{cluster.name}</h3>
            {cluster.seats.map(seat => (
              <SeatRow
                key={seat.node}
                seat={seat}
                chosen={seat.student !== '' && seat.student === selectedId}
                onChoose={() => setSelectedId(seat.student === selectedId ? null : seat.student)}
              />
            ))}
          </div>
        ))}
      </div>
      {student === null && children}
    </section>
  )
}

function SeatRow({ seat, chosen, onChoose }: { seat: Seat; chosen: boolean; onChoose: () => void }) {
  const glyph = (
    <NodeGlyph
      glyph={seat.node}
      shape={seat.playedBy === 'student' ? 'circle' : 'square'}
      state={seat.student !== '' && !seat.here ? 'silent' : 'ok'}
      sizePx={22}
    />
  )
  if (seat.student === '')
    return (
      <div class="seat seat-free">
        {glyph}
        <span class="quiet">{texts.lobby.free}</span>
      </div>
    )
  return (
    <button type="button" class="seat" aria-pressed={chosen} onClick={onChoose}>
      {glyph}
      <b>{seat.name}</b>
      {!seat.here && <small>{texts.lobby.gone}</small>}
      <span class="sr-only">{texts.roster.seat(seat.node)}</span>
    </button>
  )
}

/** Renames or removes one student. */
export function SeatEditor({ session, seat, onDone }: { session: InstructorSession; seat: Seat; onDone: () => void }) {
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
        {t.name(seat.name)}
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
        {isConfirming ? t.reallyRemove(seat.name) : t.remove}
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
      {counts === null ? t.removeAlike : t.reallyRemoveAlike(counts.names, counts.connectedCount)}
    </Button>
  )
}
