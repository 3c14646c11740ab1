import { useRef } from 'preact/hooks'
import { announcementKey } from '../model/announcement.ts'

interface AnnouncerProps {
  /** Null keeps the previous text, so that it is not announced again when it returns. */
  text: string | null
  /** A changed text is announced only when this changes. By default, every change counts except that of a duration. */
  changeKey?: string
  /** What the text is about. A new subject is announced even if its text is the same. */
  subject?: string
}

/** An invisible live region, for text that changes too often to be in one itself. */
export function Announcer({ text, changeKey = announcementKey(text ?? ''), subject = '' }: AnnouncerProps) {
  const announced = useRef({ text: '', key: '' })
  const key = `${subject}\n${changeKey}`
  if (text !== null && key !== announced.current.key) announced.current = { text, key }
  return (
    <span class="sr-only" role="status" data-unspoken>
      <span key={subject}>{announced.current.text.replaceAll('**', '')}</span>
    </span>
  )
}
