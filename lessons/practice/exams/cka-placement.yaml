kind: exam
exam: CKA
title: { en: 'CKA: find where to start', zh: CKA 摸底练习 }
minutes: 35
pass: 66
conditions: true
version: 1.37
draw: each-domain
