"""The cluster map: roles in up to three columns, and arrows from suppliers to customers.

Each linked organisation has a box, and the others are only counted. If that would take more than a
page or too many arrows, each role has one box instead, and the arrows are counted.

* `models`: the parts of a map, which a feature fills in.
* `names`: fits names into boxes, and keeps similar ones apart.
* `plan`: which boxes and arrows there are.
* `placement`: where the boxes stand.
* `arrows`: how the arrows run.
* `chart`: `ClusterMap`, which makes a drawing of all that.
"""
