package screentest

// SmallLesson is the text of a lesson. Its steps have all parts that a step can have.
const SmallLesson = `+++
title = "Small"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1"
+++

## Who leads

The one whose *timeout* is shortest.

` + "```question\nWho wins?\n- n1 :: leader == 1\n  Its timeout is longer.\n- n3 :: leader == 3\n> It was the first.\n```" + `

` + "```raft view=ready node=3\nsettle\nuntil leader != 0\nshow messages\n```" + `

It leads term 2.

## In between

Nothing runs here.

## A put

` + "```raft view=logs zoom\nput x 1\nsettle\n```" + `

A *quorum* has it.

## A vote that is forgotten

` + "```raft\ncluster nodes=3 seed=2\nsettle\n```\n"
