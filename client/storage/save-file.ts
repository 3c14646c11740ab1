/** Downloads `parts` as one file with the media type `type`. */
export function saveFile(name: string, parts: readonly (string | Blob)[], type: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([...parts], { type }))
  link.download = name
  link.click()
  // Give the browser time to start the download before revoking the URL.
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000)
}

/** Returns a download name, e.g. `thursday-group-round-1.plan.json`. */
export function planFileName(title: string, kind: 'plan' | 'lesson' | 'lessons' = 'plan'): string {
  const slug = title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '')
  return `${slug === '' ? 'netsplit' : slug}.${kind}.json`
}
