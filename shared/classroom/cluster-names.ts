/** The names of `CLUSTERS_MAX` clusters, in order of assignment. Screens have room for nine letters. */
export const CLUSTER_NAMES: readonly string[] = `
  Heron Plover Curlew Dunlin Avocet Bittern Godwit Sandpiper Redshank Turnstone
  Lapwing Egret Falcon Kestrel Magpie Osprey Puffin Quail Robin Wren
  Albatross Bunting Condor Dove Eagle Finch Gannet Hawk Jay Kiwi
  Lark Mallard Nightjar Oriole Pelican Raven Sparrow Toucan Vireo Warbler
  Auk Blackbird Canary Dipper Emu Flamingo Goose Hoopoe Jackdaw Kite
  Linnet Macaw Nuthatch Owl Penguin Quetzal Rook Stork Tern Wagtail
  Bluebird Crane Eider Fulmar Grebe Harrier Jacana Kea Lyrebird Merlin
  Ostrich Parrot Rhea Swan Teal Waxwing Buzzard Cormorant Firecrest Gull
  Hornbill Kittiwake Lorikeet Moorhen Petrel Razorbill Starling Tanager Whimbrel Cardinal
  Goldcrest Grouse Myna Pheasant Pipit Siskin Skua Spoonbill Swift Weaver`
  .trim()
  .split(/\s+/)
