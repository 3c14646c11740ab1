// Exits on a Node.js that is too old. This file and those that import it are plain JavaScript that Node 12 can parse.

const [major, minor] = process.versions.node.split('.').map(Number)

// The same range as `engines` in package.json: Node 21 and early versions of 22 lack features that 20.19 has.
if (!((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22)) {
  const needed = major > 20 ? '22.12' : '20.19'
  console.error(
    `Netsplit needs Node.js ${needed} or newer, but this is ${process.versions.node}: install version 24 from https://nodejs.org.`,
  )
  process.exit(2)
}
