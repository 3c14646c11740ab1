/** Renders a sentence in which `**` marks bold text. */
export function Emphasis({ text }: { text: string }) {
  return <>{text.split('**').map((part, index) => (index % 2 === 1 ? <b>{part}</b> : part))}</>
}
