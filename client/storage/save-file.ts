/** Downloads `parts` as one file with the media type `type`. */
export function saveFile(name: string, parts: readonly (string | Blob)[], type: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([...parts], { type }))
  link.download = name
  link.click()
  // Give the browser time to start the download before revoking the URL.
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000)
}
